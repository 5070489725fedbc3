import { expect, it } from 'vitest';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  up,
} from '../members/sample';
import { reservesSpace, type Scene, stepAfter, tipFor } from './tour';

const whole: Scene = { cluster: sampleCluster(), members: fresh(), area: 'members', seen: new Set() };
const broken: Scene = { ...whole, cluster: sampleCluster([killed, up, up]) };

function fresh() {
  return sampleMembers([sampleRow(0, { status: sampleStatus(0, { revision: '1' }) })]);
}

it('each step follows once the user has done what the last one proposed', () => {
  expect(stepAfter('kill', whole)).toBe('kill');
  expect(stepAfter('kill', broken)).toBe('start');
  expect(stepAfter('start', broken)).toBe('start');
  expect(stepAfter('start', whole)).toBe('put');
  expect(stepAfter('put', whole)).toBe('put');
  expect(stepAfter('put', { ...whole, members: sampleMembers() })).toBe('watch');
  expect(stepAfter('watch', whole)).toBe('watch');
  expect(stepAfter('watch', { ...whole, area: 'watch' })).toBe('lease');
  expect(stepAfter('lease', { ...whole, area: 'drills' })).toBe('lease');
  expect(stepAfter('lease', { ...whole, area: 'drills', seen: new Set(['leases']) })).toBe('done');
});

it('a removed node is not taken for one that the user has killed', () => {
  const cluster = sampleCluster([up, up, up, killed]);
  const nodes = cluster.nodes.map((node) => ({ ...node, isRemoved: node.name === 'n4' }));
  const scene = { ...whole, cluster: { ...cluster, nodes } };
  expect([stepAfter('kill', scene), tipFor('kill', scene)]).toEqual(['kill', 'kill']);
});

it('nobody is told to kill the only node', () => {
  expect(stepAfter('kill', { ...whole, cluster: sampleCluster([up]) })).toBe('put');
});

it('nothing is proposed without a local cluster that runs and has a leader, nor after the end', () => {
  expect(tipFor('kill', whole)).toBe('kill');
  expect(tipFor('done', whole)).toBeNull();
  expect(tipFor('kill', { ...whole, cluster: null })).toBeNull();
  expect(tipFor('kill', { ...whole, members: null })).toBeNull();
  expect(tipFor('put', { ...whole, cluster: sampleCluster([{ kind: 'stopped' }]) })).toBeNull();
});

it('the bar stays until the tour ends with a drill', () => {
  expect(tipFor('put', { ...whole, area: 'keys' })).toBe('put');
  expect(tipFor('lease', { ...whole, area: 'watch' })).toBe('lease');
  expect(tipFor('lease', { ...whole, area: 'leases', seen: new Set(['leases']) })).toBe('drill');
});

it('nobody is told to kill the leader while a node is paused, because the others could not elect a new one', () => {
  const paused = { ...up, kind: 'paused' } as const;
  expect(tipFor('kill', { ...whole, cluster: sampleCluster([up, up, paused]) })).toBeNull();
});

it('while nodes are cut off, nothing but healing them is proposed', () => {
  const faults = [{ id: 'f', at: '', fault: { kind: 'cut-off', node: 'n1' } as const }];
  const cluster = sampleCluster([up, up, up], { faults });
  expect(tipFor('put', { ...whole, cluster, members: null })).toBe('heal');
});

it('nobody is told to put keys into a cluster that wants a user', () => {
  expect(tipFor('put', { ...whole, members: sampleMembers([sampleRow(0, asksForUser)]) })).toBeNull();
});

it('the bar keeps its room during an election alone', () => {
  expect(reservesSpace('start', { ...broken, members: { ...sampleMembers(), leader: null } })).toBe(true);
  expect(reservesSpace('done', { ...broken, members: { ...sampleMembers(), leader: null } })).toBe(false);
  expect(reservesSpace('start', broken)).toBe(false);
});
