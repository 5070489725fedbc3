import { expect, it } from 'vitest';
import { en } from './en';
import type { HostTexts } from './index';

it('a language that lacks a text of the hosts does not compile', () => {
  const { reload, ...others } = en.crashed;
  // @ts-expect-error `crashed.reload` is not there.
  const lacking: HostTexts = { ...en, crashed: others };
  const whole: HostTexts = { ...lacking, crashed: { ...others, reload } };
  expect(whole.crashed.reload).toBe(en.crashed.reload);
});

it.each([
  [[], [], 'Stopping Quorate…'],
  [['local'], [], 'Stopping Quorate and the cluster local…'],
  [['a', 'b', 'c'], ['d'], 'Stopping Quorate and the clusters a, b and c… Left running: the cluster d.'],
  [[], ['a', 'b'], 'Stopping Quorate… Left running: the clusters a and b.'],
])('the host that ends says which clusters stop, %j, and which keep running, %j', (ending, staying, text) => {
  expect(en.commandLine.stopping({ ending, staying, restarting: [] })).toBe(text);
});

it('the message at a close does not promise that a restarted node comes back', () => {
  expect(en.commandLine.stopping({ ending: [], staying: ['a'], restarting: ['a'] })).toContain(
    'Nodes of the cluster a have to restart for that. One that cannot start stays down.',
  );
});

it('a drill that stops says why in words, and what to do next', () => {
  expect(en.drill.failed({ code: 'QUORUM_NEEDS_NODE', data: { node: 'n2', left: 1, needed: 2 } })).toBe(
    'The drill stopped: the cluster has no quorum without n2. Start the other nodes in an earlier step.',
  );
  expect(en.drill.failed({ code: 'DISK_FULL', data: { path: '/tmp' } })).toContain('/tmp is full. Free');
});
