import type { NodeState } from '@shared/contract/nodes';
import { expect, test } from 'vitest';
import { killed, sampleCluster, sampleNode, up } from '../../members/sample';
import { clusterWord } from './cluster-word';

const stopped: NodeState = { kind: 'stopped' };
const starting: NodeState = { ...up, kind: 'starting' };
const reason = { trouble: 'alarm-nospace', detail: '' } as const;
const full: NodeState = { ...up, kind: 'unhealthy', reason, failure: null };
const removed = { ...sampleNode(1, stopped), isRemoved: true };

test.each([
  [sampleCluster([up, up]), { kind: 'up', up: 2, total: 2 }],
  [sampleCluster([up, killed]), { kind: 'partly', up: 1, total: 2 }],
  [sampleCluster([stopped, stopped]), { kind: 'stopped' }],
  [sampleCluster([starting, starting]), { kind: 'starting' }],
  [sampleCluster([killed, stopped]), { kind: 'partly', up: 0, total: 2 }],
  [sampleCluster([up, up], { busy: 'deleting' }), { kind: 'deleting' }],
  [sampleCluster([full, full]), { kind: 'partly', up: 2, total: 2 }],
  [sampleCluster([], { nodes: [sampleNode(0), removed] }), { kind: 'up', up: 1, total: 1 }],
])('a cluster in a word, case %#', (cluster, word) => {
  expect(clusterWord(cluster)).toEqual(word);
});
