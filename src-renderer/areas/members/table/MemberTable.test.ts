import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { MembersState } from '@shared/contract/members';
import { runCommand } from '../../../actions/commands';
import type { StorePart } from '../../../connection/store-part.fixture';
import type { useMembers } from '../../../members/members';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import type { copyText } from '../../../ui/clipboard';
import MemberTable from './MemberTable.vue';
import {
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  unreachable,
  sampleViews,
} from '../../../members/sample';

const members: StorePart<typeof useMembers, 'state' | 'refresh'> = { state: null, refresh: vi.fn() };
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
const clipboard = vi.hoisted(() => vi.fn<typeof copyText>());
vi.mock('../../../ui/clipboard', () => ({ copyText: clipboard }));
vi.mock('../../../members/members', () => ({ useMembers: () => members }));

const settings = fakeLive(fakeEngine.settings.watch);

enableAutoUnmount(afterEach);
beforeEach(() => setActivePinia(createPinia()));

function table(state: MembersState | null) {
  return mount(MemberTable, {
    props: { state, views: state ? sampleViews(sampleCluster(), state) : [] },
    global: {
      stubs: { UiMenu: true },
    },
  });
}

describe('the member table', () => {
  it('has a column for what etcd tells, downgrades on request, and a row a member', async () => {
    const wrapper = table(sampleMembers());
    const titles = () => wrapper.findAll('thead th').map((title) => title.text());
    expect(titles().slice(0, 4)).toEqual(['Name', 'Role', 'Health', 'Errors']);
    expect(titles()).not.toContain('Downgrade target');
    expect(wrapper.findAll('tbody tr').map((row) => row.get('th').text())).toEqual(['n1', 'n2', 'n3']);
    const members = { shown: { downgradeTarget: true, errors: false }, widths: {}, sort: null };
    settings.state.value = {
      theme: 'system',
      etcdPaths: [],
      interfaceSize: 100,
      mirror: '',
      refreshMs: 1000,
      problem: null,
      columns: { members },
      tour: 'done',
    };
    await flushPromises();
    expect(titles()).toContain('Downgrade target');
    expect(titles()).not.toContain('Errors');
  });

  it('is sorted by a click on a title, and back by another', async () => {
    fakeEngine.settings.update.mockRejectedValue(new Error('not needed'));
    const wrapper = table(sampleMembers());
    const names = () => wrapper.findAll('tbody th').map((name) => name.text());
    await wrapper.get('[aria-label="Sort by Name"]').trigger('click');
    expect(wrapper.get('thead th').attributes('aria-sort')).toBe('ascending');
    await wrapper.get('[aria-label^="Sorted by Name"]').trigger('click');
    expect(names()).toEqual(['n3', 'n2', 'n1']);
  });

  it('reads "-" where a server is too old, and says since when servers do', () => {
    const status = sampleStatus(0, { storageVersion: null, dbSizeQuota: null, downgrade: null });
    const wrapper = table(sampleMembers([sampleRow(0, { status }), sampleRow(1)]));
    const old = wrapper.findAll('tbody [aria-label="since etcd 3.6"]');
    expect(old.map((cell) => cell.text())).toEqual(['-', '-']);
  });

  it('copies what a server cannot report as an empty CSV field', async () => {
    const status = sampleStatus(0, { storageVersion: null, dbSizeQuota: null, downgrade: null });
    table(sampleMembers([sampleRow(0, { status }), sampleRow(1)]));
    runCommand('members.copyCsv');
    await flushPromises();
    const [titles = [], first = []] = (clipboard.mock.lastCall?.[0] ?? '')
      .split('\r\n')
      .map((line) => line.split(','));
    expect(first[titles.indexOf('Quota')]).toBe('');
  });

  it('leaves out the columns that no member is new enough for', () => {
    const status = sampleStatus(0, { storageVersion: null, dbSizeQuota: null, downgrade: null });
    const titles = table(sampleMembers([sampleRow(0, { status })]))
      .get('thead')
      .text();
    expect(titles).toContain('DB size');
    expect(titles).not.toMatch(/Storage version|Quota/);
  });

  it('keeps the last figures of a member that does not answer, and says since when and why', () => {
    const wrapper = table(sampleMembers([sampleRow(0), sampleRow(1, unreachable)]));
    const row = wrapper.findAll('tbody tr')[1];
    expect(row?.text()).toContain('1,204');
    const health = row?.findAll('td')[1]?.get('[title]');
    expect(health?.text()).toMatch(/^up, last status \d/);
    expect(health?.attributes('title')).toContain('not running');
  });

  it('shows what a member says of itself so that it cannot change how the table reads', () => {
    const status = sampleStatus(0, { version: '3.6\u202e.14\u001b[31m', errors: ['a\u2060b\nc'] });
    const name = 'n\u200b1\n';
    const wrapper = table(sampleMembers([sampleRow(0, { status, name, endpoint: 'http://h\u00ad:1' })]));
    for (const shown of ['n\\u200b1\\u000a', 'h\\u00ad:1', '3.6\\u202e.14\\u001b[31m', 'a\\u2060b\\u000ac'])
      expect(wrapper.get('tbody').text()).toContain(shown);
    expect(wrapper.html()).not.toMatch(/[\u001b\u00ad\u200b\u202e\u2060]/);
  });

  it('says so when there is nothing to show', () => {
    expect(table(null).text()).toContain('No member has answered yet.');
  });
});
