import type { NodeState } from '@shared/contract/nodes';
import { lastCopies, remedyOf } from '@shared/local/losing-data';
import { expect, it } from 'vitest';
import { sampleNode, up } from '../../../members/sample';

const losing: NodeState = { kind: 'paused', pid: 1, since: '', isLosingData: true };

it.each([
  ['members', {}, 'replace', []],
  ['copying the data', { joins: 'voter' }, 'recover', ['n1']],
  ['still without data', { joins: 'voter', awaitsData: true }, 'save', ['n1']],
] as const)('the remedy for deleted data fits other nodes that are %s', (_what, others, remedy, last) => {
  const nodes = [sampleNode(0, losing), ...[1, 2].map((index) => ({ ...sampleNode(index, up), ...others }))];
  expect([remedyOf(nodes), lastCopies(nodes)]).toEqual([remedy, last]);
});
