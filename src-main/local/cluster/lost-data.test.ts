import { expect, it } from 'vitest';
import type { NodeRecord } from '../record/record';
import { initialCluster } from './lost-data';

function node(name: string, peerPort: number) {
  const record: NodeRecord = {
    name,
    clientPort: peerPort + 1,
    peerPort,
    fate: { kind: 'stopped' },
    logOffset: 0,
  };
  return { name, record };
}

const [n1, n2, n3] = [node('n1', 10), node('n2', 20), node('n3', 30)];
const nodes = [n1, n2, n3];
const member = (ID: bigint, name: string, ...ports: readonly number[]) => ({
  ID,
  name,
  peerUrls: ports.map((port) => `http://127.0.0.1:${port}`),
  clientUrls: [],
  isLearner: false,
});

it('a member that was added and never started joins those that the list has', () => {
  const list = [member(1n, 'n1', 10), member(255n, '', 40), member(3n, '', 30), member(4n, 'n3', 50, 51)];
  expect(initialCluster(list, n3, nodes)).toBe(
    'n1=http://127.0.0.1:10,ff=http://127.0.0.1:40,n3=http://127.0.0.1:30,4=http://127.0.0.1:50,4=http://127.0.0.1:51',
  );
});

it('a member that has started, or that is not listed, joins nobody', () => {
  const list = [member(1n, 'n1', 10), member(2n, 'n2', 20)];
  expect(initialCluster(list, n2, nodes)).toBeNull();
  expect(initialCluster(list, n3, nodes)).toBeNull();
  expect(initialCluster([], n3, nodes)).toBeNull();
});
