import { expect, it } from 'vitest';
import { en } from './en';

it.each([
  [[], [], 'Stopping Quorate…'],
  [['local'], [], 'Stopping Quorate and the cluster local…'],
  [['a', 'b', 'c'], ['d'], 'Stopping Quorate and the clusters a, b and c… Left running: the cluster d.'],
  [[], ['a', 'b'], 'Stopping Quorate… Left running: the clusters a and b.'],
])('the host that ends says which clusters stop, %j, and which keep running, %j', (ending, staying, text) => {
  expect(en.serve.stopping(ending, staying)).toBe(text);
});
