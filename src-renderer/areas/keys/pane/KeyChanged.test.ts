import type { KeyValue } from '@shared/contract/keys';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it } from 'vitest';
import { typed } from '../drafts/drafts';
import KeyChanged from './KeyChanged.vue';
import type { KeyState } from './open-key';

enableAutoUnmount(afterEach);

const key = new TextEncoder().encode('/a');
const base: KeyValue = {
  key,
  value: key,
  createRevision: '2',
  modRevision: '9',
  version: '3',
  clusterId: 'a1',
  lease: null,
};
const there = (modRevision: string, clusterId = 'a1'): KeyState => ({
  kind: 'there',
  now: { ...base, modRevision, clusterId },
});
const absent = (revision: string): KeyState => ({ kind: 'absent', last: base, revision });

it.each<[string, KeyState, RegExp]>([
  ['was changed', there('12'), /^This key was changed at revision 12/],
  ['was deleted', absent('12'), /^This key was deleted while you were editing it/],
  ['is at an earlier revision', there('3'), /another history now.* is at revision 3 now/],
  ['is of another cluster', there('12', 'b2'), /another history now.* is at revision 12 now/],
  ['does not exist at an earlier revision', absent('3'), /another history now.* does not exist there/],
])('an edit of a key that %s says so', (_, state, text) => {
  const draft = typed(key, base, 'text', 'mine');
  const props = { state, draft, outdated: true, endedLease: null, readOnly: false };
  expect(mount(KeyChanged, { props }).text().trim()).toMatch(text);
});

it('a change is not said to prove that an earlier save wrote nothing', () => {
  const draft = typed(key, base, 'text', 'mine');
  const props = { state: there('12'), draft, outdated: true, endedLease: null, readOnly: false };
  const text = mount(KeyChanged, { props }).text();
  expect(text).toContain('Your edit is based on revision 9, and has not overwritten that change.');
  expect(text).not.toContain('Nothing');
});

it('a lease that has ended is not given as the only cause of a deletion', () => {
  const props = { state: absent('12'), draft: null, outdated: false, endedLease: '694d', readOnly: false };
  expect(mount(KeyChanged, { props }).text()).toContain('It was deleted, or expired with its lease 694d');
});
