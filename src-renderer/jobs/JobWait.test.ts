import { mount } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { sampleMembers, sampleRow, unreachable } from '../members/sample';
import JobWait from './JobWait.vue';

vi.mock('../connection/current', () => ({
  useConnection: () => ({ ref: { kind: 'local', cluster: 'shown' } }),
}));
vi.mock('../members/members', () => ({ useMembers: () => ({ state }) }));
vi.mock('../members/held-writes', () => ({
  useHeldWrites: () => ({ waiting: [{ at: { kind: 'local', cluster: 'held' } }] }),
}));

const state = sampleMembers([sampleRow(0), sampleRow(1, unreachable), sampleRow(2, unreachable)], {
  leader: null,
});

test.each([
  ['shown', 'Waiting for a leader: the cluster has no quorum.'],
  ['held', 'Waiting for a leader.'],
  ['other', ''],
])('while the shown cluster has no quorum, a job in the %s one says "%s"', (cluster, text) => {
  expect(mount(JobWait, { props: { connection: { kind: 'local', cluster } } }).text()).toBe(text);
});
