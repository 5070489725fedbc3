import { expect, it, vi } from 'vitest';
import { LocalNode } from '../node/node';
import { systemProcesses } from '../process/system-processes';
import { noteListed } from './removed';

const own = { ID: 1n, name: 'n1', peerUrls: ['http://127.0.0.1:2380'], clientUrls: [], isLearner: false };
const namesake = { ...own, peerUrls: ['http://127.0.0.1:9000'] };
const removed = { isRemoved: true } as const;

it.each([
  { when: 'is listed', members: [own], expected: false },
  { when: 'is not listed', expected: true },
  { when: 'only shares its name with a member', members: [namesake], expected: true },
  { when: 'is not listed by a member without a leader', hasLeader: false, expected: false },
  { when: 'is not listed during a recovery', isUnfinished: true, expected: false },
  { when: 'has yet to join', record: { joins: 'voter' } as const, expected: false },
  {
    when: 'was removed and is still in an old list',
    record: removed,
    members: [own],
    hasLeader: false,
    expected: true,
  },
  {
    when: 'was added again and has no data',
    record: removed,
    members: [{ ...own, name: '' }],
    hasLeader: false,
    expected: false,
  },
])(
  'a stopped node that $when counts as removed: $expected',
  ({ record, members = [], hasLeader = true, isUnfinished = false, expected }) => {
    const events = { changed: vi.fn(), recordChanged: vi.fn(), ended: vi.fn() };
    const node = new LocalNode(
      { name: 'n1', clientPort: 2379, peerPort: 2380, fate: { kind: 'stopped' }, logOffset: 0, ...record },
      { clusterFolder: '/nowhere', electionMs: () => 1000, table: systemProcesses(), events },
    );
    noteListed({ nodes: [node], recovery: { isUnfinished } }, members, {
      leader: hasLeader ? '1' : null,
      clusterId: 'c1',
    });
    expect(node.isRemoved).toBe(expected);
  },
);
