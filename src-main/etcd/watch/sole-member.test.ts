import { expect, it, onTestFinished, vi } from 'vitest';
import { Failure } from '../../base/failure';
import { type SoleMember, untilStalled } from './sole-member';

const late = new Failure('DEADLINE_EXCEEDED', { endpoint: 'e', afterMs: 5000 });
let revision = 0n;

it.each<[string, Partial<SoleMember>, boolean]>([
  ['gets no answer', {}, true],
  ['is answered', { confirm: () => Promise.resolve() }, false],
  ['is refused', { confirm: () => Promise.reject(new Failure('AUTH_REQUIRED', { endpoint: 'e' })) }, false],
  ['is left to other endpoints', { isSole: () => false }, false],
  ['is not needed because the revision moves', { covered: () => revision++ }, false],
])('a member whose read %s is stalled: $2', async (_, given, isStalled) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ended = new AbortController();
  const member = { isSole: () => true, covered: () => 1n };
  const outcome = untilStalled({ ...member, confirm: () => Promise.reject(late), ...given }, ended.signal);
  await vi.advanceTimersByTimeAsync(60_000);
  ended.abort();
  expect(await outcome).toBe(isStalled ? late : null);
});
