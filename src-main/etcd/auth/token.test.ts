import { setTimeout as delay } from 'node:timers/promises';
import { create } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Failure } from '../../base/failure';
import { AuthenticateResponseSchema } from '../gen/auth_pb';
import { AdaptiveTimeouts } from '../adaptive-timeouts';
import { ChannelUser } from './channel-user';
import { SignIns } from './sign-ins';
import { UserTokens } from './token';

const never = () => new Promise<never>(() => undefined);
const answer = (token: string) => () => Promise.resolve(create(AuthenticateResponseSchema, { token }));
const late = new Failure('DEADLINE_EXCEEDED', { endpoint: 'a', afterMs: 1 });
const by = (send: ReturnType<typeof answer>) => ({ send, needsLeader: true, wait: <T>(other: T) => other });

it('a token is asked for once for all who want it at the same time', async () => {
  const tokens = new UserTokens('ann', 'secret');
  const other = vi.fn(answer('other'));
  expect(await Promise.all([tokens.get(answer('one')), tokens.get(other)])).toEqual(['one', 'one']);
  expect(other).not.toHaveBeenCalled();
});

it('a member that hangs does not hold up who asks another for a token', async () => {
  const tokens = new UserTokens('ann', 'secret');
  void tokens.get(never);
  expect(await tokens.get(answer('other'))).toBe('other');
  expect(await tokens.get(never)).toBe('other');
});

it('on a slow link the callers of a member share one sign-in, and do not wait for a member that hangs', async () => {
  const tokens = new UserTokens('ann', 'secret');
  const whenIdle = () => ({ dispose: () => undefined });
  const tokenAt = (endpoint: string, send: ReturnType<typeof answer>) =>
    new ChannelUser({ endpoint, timeouts: new AdaptiveTimeouts(600_000), whenIdle }, tokens, send).token({
      deadlineMs: 60_000,
    });
  const slow = vi.fn(() => delay(700).then(answer('one')));
  void tokenAt('hung', never);
  const got = await Promise.all(Array.from({ length: 30 }, () => tokenAt('slow', slow)));
  expect(new Set(got)).toEqual(new Set(['one']));
  expect(slow).toHaveBeenCalledOnce();
});

it('after a failed sign-in only one of the waiting callers tries again', async () => {
  const tokens = new UserTokens('ann', 'secret');
  const signIn = vi.fn(answer('one')).mockRejectedValueOnce(new Error('refused'));
  await Promise.allSettled(Array.from({ length: 30 }, () => tokens.get(signIn)));
  expect(signIn).toHaveBeenCalledTimes(2);
});

it('an endpoint keeps the shared token when its own sign-in fails, and does not try again at once', async () => {
  const tokens = new UserTokens('ann', 'secret');
  await tokens.get(answer('shared'));
  await expect(tokens.separate('a', () => Promise.reject(new Error('late')))).rejects.toThrow('late');
  for (const endpoint of ['a', 'b']) await tokens.separate(endpoint, answer('own'));
  expect(await tokens.at('a').get(never)).toBe('shared');
  expect(await tokens.at('b').get(never)).toBe('own');
});

it('an endpoint that refuses the password after a restore no longer gets the old token, which it would never answer', async () => {
  const tokens = new UserTokens('ann', 'secret');
  const refuse = () => Promise.reject(new Failure('AUTH_FAILED', { endpoint: 'a', user: 'ann' }));
  await tokens.get(answer('old'));
  await tokens.separate('a', refuse);
  await expect(tokens.at('a').get(refuse)).rejects.toMatchObject({ code: 'AUTH_FAILED' });
});

it('each of a few lost connections gets a new token at once, but a flapping endpoint does not', async () => {
  const tokens = new UserTokens('ann', 'secret');
  const signIn = vi.fn(answer('own'));
  for (let loss = 0; loss < 50; loss++) {
    tokens.doubt('a');
    await tokens.separate('a', signIn);
  }
  expect(signIn).toHaveBeenCalledTimes(5);
});

it.each([
  ['a token that expires at once', answer('short')],
  ['no leader', () => Promise.reject(new Failure('NO_LEADER', { endpoint: 'a' }))],
  ['a timeout of its own', () => Promise.reject(late)],
])('a member that answers with %s gets ten sign-ins, then two a second', async (_, answers) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const [signIns, signIn] = [new SignIns(), vi.fn(answers)];
  for (const total of [10, 11, 12]) {
    for (let call = 0; call < 100; call++) await signIns.try(by(signIn)).catch(() => undefined);
    expect(signIn).toHaveBeenCalledTimes(total);
    vi.advanceTimersByTime(500);
  }
});

it('when a shared sign-in runs out of time, one of the waiting callers sends the next', async () => {
  const [signIns, signIn] = [new SignIns(), vi.fn(answer('one')).mockRejectedValueOnce(late)];
  const ends = await Promise.allSettled(Array.from({ length: 4 }, () => signIns.try(by(signIn))));
  expect(ends.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled', 'fulfilled']);
  expect(signIn).toHaveBeenCalledTimes(2);
});

it('after a slow sign-in, the next one gets enough time at its first try', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const [signIns, signIn] = [new SignIns(), vi.fn(answer('one'))];
  const slow = signIns.try(by(signIn));
  vi.advanceTimersByTime(1200);
  await slow;
  await signIns.try(by(signIn));
  expect(signIn.mock.calls).toEqual([[null], [4800]]);
});
