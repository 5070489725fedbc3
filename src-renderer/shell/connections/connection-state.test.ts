import { expect, it, vi } from 'vitest';
import { sampleMembers, sampleRow, sampleStatus } from '../../members/sample';
import { useShownVersion } from './connection-state';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../connection/current', () => ({ useConnection: () => ({ cluster: null }) }));
vi.mock('../../members/members', () => ({ useMembers: () => ({ state }) }));

const state = sampleMembers(
  ['3.7.3', '3.6.16', '3.6.16'].map((version, index) =>
    sampleRow(index, { status: sampleStatus(index, { version }) }),
  ),
);

it('names both versions during a rolling upgrade', () => {
  expect(useShownVersion().value).toBe('3.6.16, 3.7.3');
});
