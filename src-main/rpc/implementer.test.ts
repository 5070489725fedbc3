import { call } from '@orpc/server';
import { expect, it, onTestFinished } from 'vitest';
import { LiveValue } from '../base/live';
import { silentLog } from '../base/log';
import { implementer } from './implementer';
import { callContext } from './open-streams';
import { serveLive } from './streams';

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** One procedure that is open to the audience, and what its handler saw. */
function staged() {
  const stage = new LiveValue<{ cluster: string | null }>({ cluster: null });
  const seen = { calls: 0 };
  const procedure = implementer(silentLog).app.stage.handler(({ signal }) => {
    seen.calls++;
    return serveLive(stage, signal);
  });
  const open = (transport = callContext({ isAudience: true }), abort = new AbortController()) => {
    onTestFinished(() => abort.abort());
    return call(procedure, {}, { ...transport, path: ['app', 'stage'], signal: abort.signal });
  };
  return { stage, seen, open };
}

it('the calls of the audience are served one a turn, and the presenter does not wait for them', async () => {
  const { seen, open } = staged();
  const all = Promise.all(Array.from({ length: 100 }, () => open()));
  await open(callContext());
  await nextTurn();
  expect(seen.calls).toBeLessThan(5);
  await all;
  expect(seen.calls).toBe(101);
});

it('a state reaches the audience one stream a turn', async () => {
  const { open } = staged();
  const streams = await Promise.all(Array.from({ length: 100 }, () => open()));
  let told = 0;
  const all = Promise.all(streams.map((stream) => stream.next().then(() => told++)));
  await nextTurn();
  expect(told).toBeLessThan(5);
  await all;
});

it('a call of the audience that is aborted while it waits is not served, and frees its place', async () => {
  const { seen, open } = staged();
  const [transport, abort] = [callContext({ isAudience: true }), new AbortController()];
  const waiting = open(transport, abort).catch(() => undefined);
  abort.abort();
  await waiting;
  expect([seen.calls, transport.context.streams.count]).toEqual([0, 0]);
});

it('only so many calls of one in the audience wait', async () => {
  const story = implementer(silentLog).timeline.story.handler(() => null);
  const options = { ...callContext({ isAudience: true }), path: ['timeline', 'story'] };
  const ask = () => call(story, { view: '', which: { index: 0 } }, options);
  const answers = await Promise.allSettled(Array.from({ length: 100 }, ask));
  expect(answers.filter(({ status }) => status === 'fulfilled')).toHaveLength(options.context.streams.limit);
  expect(await ask()).toBeNull();
});

it('does not read a value whose call is cancelled while a slow link is still busy', async () => {
  const read: number[] = [];
  const procedure = implementer(silentLog).watch.event.handler(({ input }) => {
    read.push(input.seq);
    return null;
  });
  const passed = new AbortController();
  const caughtUp = () => nextTurn().then(() => passed.abort());
  const options = { ...callContext({ receipts: { caughtUp } }), path: ['watch', 'event'] };
  await Promise.allSettled([
    call(procedure, { watch: 'a', seq: 1 }, { ...options, signal: passed.signal }),
    call(procedure, { watch: 'a', seq: 2 }, options),
  ]);
  expect(read).toEqual([2]);
});
