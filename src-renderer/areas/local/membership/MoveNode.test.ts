import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import type { StorePart } from '../../../connection/store-part.fixture';
import type { useMembers } from '../../../members/members';
import { sampleCluster, sampleMembers, sampleNode, up } from '../../../members/sample';
import type { useClusters } from '../state/clusters';
import MoveNode from './MoveNode.vue';

const clusters: StorePart<typeof useClusters, 'busy'> = { busy: () => false };
const members: StorePart<typeof useMembers, 'state'> = { state: null };
vi.mock('../state/clusters', () => ({ useClusters: () => clusters }));
vi.mock('../../../members/members', () => ({ useMembers: () => members }));
enableAutoUnmount(afterEach);

const UiDialog = { template: '<div><slot /></div>' };

it.each([
  [true, '3.5.30', true],
  [false, '3.5.31', true],
  [false, '3.5.30', false],
])(
  'warns that a learner loses its data (%s) with etcd %s, when it is listed as a learner (%s)',
  (warns, version, isLearner) => {
    members.state = { ...sampleMembers(), list: [{ memberId: 'b2', name: 'n2', node: 'n2', isLearner }] };
    const node = { ...sampleNode(1, up), isLearner: true };
    const props = { open: true, cluster: sampleCluster([up, up], { version }), node };
    const dialog = mount(MoveNode, { props, global: { stubs: { UiDialog } } });
    expect(dialog.text().includes('n2 leaves the cluster and loses its data')).toBe(warns);
  },
);

it('warns for a stopped node that is still joining, because it may have copied some of the data', () => {
  members.state = null;
  const node = { ...sampleNode(1, { kind: 'stopped' }), joins: 'voter', awaitsData: true } as const;
  const props = { open: true, cluster: sampleCluster([up, up], { version: '3.5.30' }), node };
  const dialog = mount(MoveNode, { props, global: { stubs: { UiDialog } } });
  expect(dialog.text()).toContain('n2 leaves the cluster and loses its data');
});
