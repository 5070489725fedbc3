import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { h, nextTick } from 'vue';
import NodeRing from './MemberRing.vue';
import type { MemberView } from '../../members/nodes';
import { viewRemoteMembers } from '../../members/remote-members';
import {
  killed,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  unreachable,
  up,
  sampleViews,
} from '../../members/sample';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

enableAutoUnmount(afterEach);

function ring(chosen = 'n1') {
  const members = sampleMembers([sampleRow(0), sampleRow(1), sampleRow(2, unreachable)]);
  return mount(NodeRing, {
    attachTo: document.body,
    props: {
      members: sampleViews(sampleCluster([up, up, killed]), members),
      chosen,
      label: 'Nodes of demo',
      vacancy: null,
      elected: null,
      linkTrouble: () => null,
      draw: null,
    },
    global: { stubs: { NodeToolbar: true } },
  });
}

describe('the ring', () => {
  it('names every node with its role, term and state', () => {
    const names = ring()
      .findAll('[role=option]')
      .map((option) => option.attributes('aria-label'));
    expect(names).toEqual([
      'n1, leader, term 7, up',
      'n2, follower, term 7, up',
      'n3, down, no term, killed',
    ]);
  });

  it('shows how long an election took while that is news, and keeps the term', async () => {
    const wrapper = ring();
    const said = () => wrapper.findAll('svg text').map((each) => each.text());
    expect(said()).toEqual(['term', '7']);
    await wrapper.setProps({ elected: { afterMs: 1010, lackedQuorum: false } });
    expect(said()).toEqual(['elected in', '1.01 s', 'term 7']);
    await wrapper.setProps({ elected: { afterMs: 33_200, lackedQuorum: true } });
    expect(said()).toEqual(['no leader for', '33.2 s', 'term 7']);
    await wrapper.setProps({ vacancy: 'noQuorum' });
    expect(said()).toEqual(['term', '7', 'no quorum']);
  });

  it('says that there is no leader only where nobody is known to lead', async () => {
    const wrapper = ring();
    const said = () => wrapper.findAll('svg text').map((each) => each.text());
    const followers = viewRemoteMembers(sampleMembers([sampleRow(1), sampleRow(2)]));
    await wrapper.setProps({ members: followers });
    expect(said()).toEqual(['term', '7']);
    await wrapper.setProps({ vacancy: 'silent' });
    expect(said()).toEqual(['term', '7', 'leader silent']);
  });

  it('draws no arrow to a member that gets nothing from the leader', async () => {
    const wrapper = ring();
    const rows = [sampleRow(0), sampleRow(1), sampleRow(2, { isStalled: true })];
    await wrapper.setProps({ members: viewRemoteMembers(sampleMembers(rows)) });
    expect(wrapper.findAll('.link').map((link) => link.find('.arrow').exists())).toEqual([true, false]);
  });

  it('moves a link when its member has applied something, and only then', async () => {
    const wrapper = ring();
    const answer = (applied: string) => {
      const [leader, follower] = [sampleRow(0), sampleRow(1)];
      const status = sampleStatus(1, { raftAppliedIndex: applied });
      const members = sampleMembers([leader, { ...follower, status }, sampleRow(2, unreachable)]);
      return wrapper.setProps({ members: sampleViews(sampleCluster([up, up, killed]), members) });
    };
    await answer('1204');
    expect(wrapper.findAll('.pulse')).toHaveLength(0);
    await answer('1205');
    expect(wrapper.findAll('.pulse')).toHaveLength(1);
  });

  it('tells which node is chosen, to assistive technology too', () => {
    const wrapper = ring('n2');
    const chosen = wrapper.findAll('[aria-selected=true]');
    expect(chosen.map((option) => option.attributes('aria-label'))).toEqual(['n2, follower, term 7, up']);
    expect(wrapper.get('[role=listbox]').attributes('aria-activedescendant')).toBe(
      chosen[0]?.attributes('id'),
    );
  });

  it.each([
    ['ArrowRight', 'n1', 'n2'],
    ['ArrowLeft', 'n1', 'n3'],
    ['End', 'n1', 'n3'],
  ])('goes by %s from %s to %s', async (key, from, to) => {
    const wrapper = ring(from);
    await wrapper.get('[role=listbox]').trigger('keydown', { key });
    expect(wrapper.emitted('choose')).toEqual([[to]]);
  });

  it('shows the toolbar where the keyboard or the pointer was used last', async () => {
    const wrapper = ring();
    const toolbar = ({ view }: { view: MemberView }) => h('div', { role: 'toolbar' }, view.name);
    await wrapper.setProps({ toolbar });
    const shown = () => wrapper.get('[role=toolbar]').text();
    const [list, third] = [wrapper.get<HTMLElement>('[role=listbox]'), wrapper.get('[data-index="2"]')];
    await third.trigger('pointerenter');
    expect(shown()).toBe('n3');
    list.element.focus();
    await nextTick();
    expect(shown()).toBe('n1');
    await third.trigger('pointermove');
    expect(shown()).toBe('n3');
    await list.trigger('keydown', { key: 'ArrowRight' });
    await wrapper.setProps({ chosen: 'n2' });
    expect(shown()).toBe('n2');
  });

  it('chooses by click', async () => {
    const wrapper = ring();
    await wrapper.findAll('[role=option]')[2]?.trigger('click');
    expect(wrapper.emitted('choose')).toEqual([['n3']]);
  });

  it('says in words what a colour says: how a node went down', () => {
    expect(ring().findAll('[role=option]')[2]?.text()).toContain('killed');
  });
});
