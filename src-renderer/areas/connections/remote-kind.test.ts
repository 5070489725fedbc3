import type { MembersState } from '@shared/contract/members';
import { mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { defineComponent } from 'vue';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import type { ClusterParts } from '../../members/cluster-kind';
import type { useMembers } from '../../members/members';
import {
  memberIds,
  sampleList,
  sampleMembers,
  sampleRow,
  sampleStatus,
  withHealth,
} from '../../members/sample';
import { remoteKind } from './remote-kind';

const shown: StorePart<typeof useConnection, 'remote' | 'readOnly' | 'find' | 'ref'> = {
  ref: null,
  remote: {
    id: 'r1',
    name: 'shop',
    colour: 'teal',
    endpoints: [sampleRow(1).endpoint],
    user: null,
    tls: { ca: null, certificate: null, key: null, serverName: null, skipVerify: false },
    roundTripMs: 2000,
    hasPassword: false,
  },
  readOnly: false,
  find: () => undefined,
};
const members: StorePart<typeof useMembers, 'state' | 'error'> = { state: null, error: null };
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));
vi.mock('../../connection/remotes', () => ({ useRemotes: () => ({}) }));
vi.mock('../../members/members', () => ({ useMembers: () => members }));

beforeEach(() => {
  setActivePinia(createPinia());
  members.error = null;
});

function partsOf(state: MembersState): ClusterParts | null {
  members.state = withHealth(state);
  let parts: ClusterParts | null = null as ClusterParts | null;
  const view = defineComponent({
    setup() {
      parts = remoteKind.use().parts.value;
      return () => null;
    },
  });
  mount(view).unmount();
  return parts;
}

/** The headline, and what the middle of the ring says about the leader. */
function saidOf(state: MembersState): readonly [string | undefined, ClusterParts['vacancy'] | undefined] {
  const parts = partsOf(state);
  return [parts?.story[0]?.text, parts?.vacancy];
}

it('one endpoint of a larger cluster does not look like a cluster of one', () => {
  const state = { ...sampleMembers([sampleRow(0)]), list: sampleList('n1', 'n2', 'n3') };
  expect(partsOf(state)?.story[1]?.text).toBe('1 of 3 members up, 2 unknown');
  expect(partsOf(state)?.members.map(({ name, role }) => `${name} ${role}`)).toEqual([
    'n1 leader',
    'n2 unknown',
    'n3 unknown',
  ]);
});

it('headline and ring agree on who leads where no endpoint is the leader’s', () => {
  const followers = [sampleRow(1), sampleRow(2)];
  expect(saidOf(sampleMembers(followers))).toEqual(['n1 leads (term 7)', null]);
  const leaderless = { ...sampleMembers(followers), leader: null };
  expect(saidOf(leaderless)).toEqual([
    'The members that answer still name a leader that does not answer',
    'silent',
  ]);
});

it('a learner alone does not make the leader a stranger: it cannot list the members', () => {
  const learner = sampleRow(2, { status: sampleStatus(2, { isLearner: true }) });
  const [id] = memberIds;
  const state = { ...sampleMembers([learner]), leader: { memberId: id, name: id, term: '7' } };
  expect(saidOf(state)).toEqual([`${id} leads (term 7)`, null]);
});

it('a connection that cannot be opened is not "connecting"', () => {
  members.error = new Error('no certificate');
  expect(saidOf(sampleMembers([]))[0]).toBe('Not connected');
});

it.each([
  [['https://a:2379'], false, ['TLS']],
  [['http://b:2379'], false, []],
  [['https://a:2379', 'http://b:2379'], false, ['partly unencrypted']],
  [['https://a:2379', 'http://b:2379'], true, ['not verified', 'partly unencrypted']],
])('the header of %j says "TLS" only when all endpoints use it', (endpoints, skipVerify, badges) => {
  const { remote } = shown;
  onTestFinished(() => void Object.assign(shown, { remote }));
  Object.assign(shown, { remote: { ...remote, endpoints, tls: { ...remote?.tls, skipVerify } } });
  expect(partsOf(sampleMembers([]))?.badges.map(({ text }) => text)).toEqual(badges);
});
