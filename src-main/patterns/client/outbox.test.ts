import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Outbox } from './outbox';
import type { FromClient } from './protocol';

let sent: FromClient[];
let outbox: Outbox;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
  sent = [];
  outbox = new Outbox((message) => sent.push(message));
});
afterEach(() => void vi.useRealTimers());

const applies = (revision: number) =>
  ({ kind: 'event', event: { kind: 'applies', client: 'app-1', revision: String(revision) } }) as const;

function flood(): void {
  for (let revision = 1; revision <= 10_000; revision++) outbox.post(applies(revision));
}

it('sends a few messages at once, and all of them', () => {
  for (const revision of [1, 2, 3]) outbox.post(applies(revision));
  expect(sent).toEqual([1, 2, 3].map(applies));
});

it('sends only the latest of a flood, and loses no part of a belief', () => {
  flood();
  outbox.post({ kind: 'belief', belief: { says: 'old', isInTouch: false } });
  outbox.post({ kind: 'belief', belief: { says: 'new' } });
  vi.runAllTimers();
  expect(sent.slice(100)).toEqual([
    applies(10_000),
    { kind: 'belief', belief: { says: 'new', isInTouch: false } },
  ]);
});

it('does not hold back a call to the resource, or what came before it', () => {
  flood();
  outbox.post({ kind: 'read', token: 1n });
  expect(sent.slice(100)).toEqual([applies(10_000), { kind: 'read', token: 1n }]);
});
