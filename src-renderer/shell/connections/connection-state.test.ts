import type { Cluster } from '@shared/contract/local';
import { expect, it, vi } from 'vitest';
import { sampleCluster, sampleMembers, sampleRow, sampleStatus, up } from '../../members/sample';
import { useShownVersion } from './connection-state';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../connection/current', () => ({ useConnection: () => connection }));
vi.mock('../../members/members', () => ({ useMembers: () => ({ state }) }));

const connection: { cluster: Cluster | null } = { cluster: null };
const state = sampleMembers(
  ['3.7.3', '3.6.16', '3.6.16'].map((version, index) =>
    sampleRow(index, { status: sampleStatus(index, { version }) }),
  ),
);

it.each([
  ['remote', null],
  ['local', sampleCluster([up, up, up])],
])('names both versions during a rolling upgrade of a %s cluster', (_, cluster) => {
  connection.cluster = cluster;
  expect(useShownVersion().value).toBe('3.6.16, 3.7.3');
});
