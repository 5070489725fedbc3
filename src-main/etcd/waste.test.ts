import { Socket } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isAvoided, WasteMeter } from './waste';

const MINUTE = 60_000;

it('an endpoint that wastes time again as soon as it is dialled is avoided for ten minutes', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const endpoint = 'https://wasteful.invalid';
  const waste = () => {
    const socket = new Socket();
    new WasteMeter(endpoint, socket).charge(2 ** 20);
    socket.emit('close');
  };
  const isAvoidedAfter = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return isAvoided(endpoint);
  };
  waste();
  expect([MINUTE - 1, 2].map(isAvoidedAfter)).toEqual([true, false]);
  waste();
  expect([10 * MINUTE - 1, 2].map(isAvoidedAfter)).toEqual([true, false]);
});
