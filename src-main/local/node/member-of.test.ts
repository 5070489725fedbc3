import { expect, it } from 'vitest';
import { memberOf, nodeOf } from './member-of';

const record = { name: 'n3', clientPort: 10, peerPort: 11, fate: { kind: 'stopped' }, logOffset: 0 } as const;
const member = (name: string, clientPort: number, peerPort: number) => ({
  ID: 1n,
  name,
  clientUrls: [`http://127.0.0.1:${clientPort}`],
  peerUrls: [`http://127.0.0.1:${peerPort}`],
  isLearner: false,
});

it('a member of the same name is the node only if it has one of its ports', () => {
  const isNode = (clientPort: number, peerPort: number) =>
    memberOf({ record }, [member('n3', clientPort, peerPort)]) !== undefined;
  expect([isNode(10, 21), isNode(20, 11), isNode(20, 21)]).toEqual([true, true, false]);
});

it('a member at the port of a removed node belongs to it only until another etcd starts there', () => {
  const nodes = [{ record, name: 'n3', isRemoved: true }];
  expect(nodeOf(member('', 10, 11), nodes)).toBe('n3');
  expect(nodeOf(member('n3', 10, 11), nodes)).toBeNull();
});

it('a node that moves is found by its old client port when its peer URL was changed by hand', () => {
  const moved = { ...record, clientPort: 30, peerPort: 31, movedFrom: 11 };
  expect(memberOf({ record: moved }, [member('n3', 10, 99)])).toBeDefined();
});
