import type { FailureValue } from '@shared/contract/base/failures';
import type { EventRow, WatchEvent, WatchInfo, WatchMarker, WatchRow } from '@shared/contract/watch';
import { defaultOptions } from '@shared/contract/watch';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { nextTick, reactive } from 'vue';
import { runCommand } from '../../actions/commands';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { sampleCluster } from '../../members/sample';
import { firstRows } from '../../lists/first-rows.fixture';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { withoutFormats } from '../../values/decoded.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import WatchArea from './WatchArea.vue';
import EventLine from './EventLine.vue';
import { useWatchFilter } from './filter/filter';
import { watchOf } from './watch.fixture';
import { rangeName, useWatches } from './watches';

const bytes = (text: string) => new TextEncoder().encode(text);
const calls = fakeEngine.watch;
const { state } = fakeLive(calls.state);
const { rows, asked } = fakeList(calls.log);
fakeLive(calls.alerts);
fakeLive(fakeEngine.settings.watch);
const shown = reactive<StorePart<typeof useConnection, 'ref' | 'cluster'>>({ ref: null, cluster: null });

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);
vi.mock('../../connection/current', () => ({ useConnection: () => Object.assign(shown, { ready: true }) }));

enableAutoUnmount(afterEach);

function area() {
  return mount(WatchArea, {
    attachTo: document.body,
    global: {
      stubs: {
        UiVirtualList: firstRows,
        UiDialog: plainDialog,
        UiDiff: { props: ['before', 'after'], template: '<p>{{ before }} => {{ after }}</p>' },
        UiCodeEditor: { props: ['modelValue'], template: '<pre>{{ modelValue }}</pre>' },
      },
    },
  });
}

/** Opens the dialog for a new watch. */
async function dialog() {
  const wrapper = area();
  await wrapper
    .findAll('button')
    .find((each) => each.text() === 'New watch…')
    ?.trigger('click');
  /** A field of it, by its label. */
  const field = (label: string) => {
    const id =
      wrapper
        .findAll('label')
        .find((each) => each.text() === label)
        ?.attributes('for') ?? '';
    return wrapper.get<HTMLInputElement>(`[id="${id}"]`);
  };
  const radio = (name: string) => wrapper.findAll('[role="radio"]').find((each) => each.text() === name);
  return { wrapper, field, radio };
}

const at = '2026-11-23T10:00:00.123Z';
const cut = (text: string) => ({ bytes: bytes(text), size: text.length });
function eventRow(seq: number, more: Partial<EventRow> = {}): EventRow {
  const key = cut(`/a/${seq}`);
  const fixed = { kind: 'event', seq, at, revision: `${1200 + seq}`, key, lease: null } as const;
  return { ...fixed, change: 'created', value: cut('v'), previous: null, ...more };
}
const markerRow = (seq: number, marker: WatchMarker): WatchRow => ({ kind: 'marker', seq, at, marker });

withoutFormats();
beforeEach(() => {
  setActivePinia(createPinia());
  shown.ref = { kind: 'local', cluster: 'c' };
  shown.cluster = null;
  state.value = { watches: [] };
  for (const call of [calls.stop, calls.pause, calls.clear]) call.mockResolvedValue();
});

describe('the watch area', () => {
  it('requests nothing while there are no connections', () => {
    shown.ref = null;
    state.value = null;
    const view = area();
    expect(view.text()).toContain('No cluster, nothing to watch');
    expect(view.findAll('button').map((each) => each.text())).toEqual(['New cluster…', 'New connection…']);
  });

  it('says that a local cluster is stopped, with a button that starts it', async () => {
    shown.cluster = sampleCluster([{ kind: 'stopped' }]);
    const view = area();
    expect(view.text()).toContain('demo is stopped');
    expect(view.findAll('button').map((each) => each.text())).toContain('Start');
    shown.cluster = sampleCluster();
    await nextTick();
    expect(view.text()).not.toContain('is stopped');
  });

  it('starts a watch on everything from now on with one press, and on a prefix from a revision', async () => {
    calls.start.mockResolvedValue({ watch: 'new' });
    const { wrapper, field, radio } = await dialog();
    expect(wrapper.text()).toContain('No watches yet');
    await wrapper
      .findAll('button')
      .find((each) => each.text() === 'Watch everything')
      ?.trigger('click');
    await flushPromises();
    const connection = shown.ref;
    expect(calls.start).toHaveBeenLastCalledWith({
      connection,
      range: { kind: 'all' },
      from: null,
      options: defaultOptions,
    });
    expect(wrapper.find('form').exists()).toBe(false);

    runCommand('watch.new');
    await nextTick();
    await radio('Prefix')?.trigger('click');
    await radio('Revision')?.trigger('click');
    await field('Prefix to watch').setValue('/a\\xff');
    await field('Revision to start from').setValue('7');
    await wrapper.get('form').trigger('submit');
    expect(calls.start).toHaveBeenLastCalledWith({
      connection,
      range: { kind: 'prefix', key: Uint8Array.of(0x2f, 0x61, 0xff) },
      from: '7',
      options: defaultOptions,
    });
  });

  it('marks keys that look like others, in rows and in names', () => {
    expect(rangeName({ kind: 'key', key: bytes('a ') })).toBe('a  (blank at the end)');
    const row = (text: string) =>
      mount(EventLine, { props: { row: eventRow(1, { key: cut(text) }), columns: ['key'] } });
    expect(row('k ').find('[title="blank at the end"]').exists()).toBe(true);
    expect(row('e\u0301').text()).toContain('letters in parts');
    expect(row('\u00e9').text()).not.toContain('letters in parts');
    expect(row('k').find('[title]').exists()).toBe(false);
  });

  it('shows what happened to each key, and to the watch in between', async () => {
    state.value = { watches: [watchOf('a')] };
    rows.value = [
      markerRow(0, { kind: 'started', revision: '1201', endpoint: 'http://e1' }),
      eventRow(1),
      eventRow(2, { change: 'modified', value: cut('n=2'), previous: cut('n=1'), lease: '7a' }),
      eventRow(3, { change: 'deleted', value: null, previous: cut('gone') }),
      markerRow(4, { kind: 'missed', from: '1300', to: '1305' }),
      markerRow(5, {
        kind: 'resumed',
        revision: '1306',
        endpoint: 'http://e2',
        afterMs: 1200,
        complete: true,
      }),
    ];
    const wrapper = area();
    const lines = wrapper.findAll('[role="option"]').map((line) => line.text().replace(/\s+/g, ' '));
    expect(lines[0]).toContain('Watching from revision 1,201 on http://e1');
    expect(lines[1]).toMatch(/1,201.*PUT.*created.*\/a\/1.*v/);
    expect(lines[2]).toMatch(/PUT.*modified.*\/a\/2.*n=.*1.*2.*7a/);
    expect(wrapper.findAll('[role="option"]')[2]?.get('del').text()).toBe('1');
    expect(wrapper.findAll('[role="option"]')[2]?.get('ins').text()).toBe('2');
    expect(lines[3]).toMatch(/DELETE.*deleted.*\/a\/3.*gone/);
    expect(lines[4]).toContain('Missed revisions 1,300 to 1,305');
    expect(lines[5]).toContain('Resumed at revision 1,306 on http://e2 after waiting 1.2 s; nothing missed');
    await nextTick();
    expect(asked()).toMatchObject({ watch: 'a', search: new Uint8Array(0), within: 'any' });
  });

  it('pauses by Space in the log and not in a field, and says how many wait', async () => {
    state.value = { watches: [watchOf('a')] };
    rows.value = [eventRow(1)];
    const wrapper = area();
    await wrapper.get('input[aria-label="Search keys and values"]').trigger('keydown', { key: ' ' });
    expect(calls.pause).not.toHaveBeenCalled();
    await wrapper.get('[role="listbox"]').trigger('keydown', { key: ' ' });
    expect(calls.pause).toHaveBeenLastCalledWith({ watch: 'a', paused: true });
    state.value = { watches: [watchOf('a', { paused: true, waiting: 1204 })] };
    await nextTick();
    expect(wrapper.get('[role="status"]').text()).toBe('paused, 1,204 waiting');
    expect(wrapper.get('[role="tab"]').text()).toContain('paused');
    await wrapper.get('[role="listbox"]').trigger('keydown', { key: ' ' });
    expect(calls.pause).toHaveBeenLastCalledWith({ watch: 'a', paused: false });
  });

  it('moves between watches by arrow keys and closes one by Delete, showing the one beside it', async () => {
    state.value = { watches: [watchOf('a'), watchOf('b', { received: 0 }), watchOf('c')] };
    const wrapper = area();
    const selected = () => wrapper.get('[role="tab"][aria-selected="true"]');
    expect(selected().text()).toBe('/c/…');
    await selected().trigger('keydown', { key: 'ArrowLeft' });
    expect(selected().text()).toBe('/b/…');
    expect(document.activeElement).toBe(selected().element);
    expect(asked()?.watch).toBe('b');
    await selected().trigger('keydown', { key: 'Delete' });
    expect(calls.stop).toHaveBeenCalledWith({ watch: 'b' });
    state.value = { watches: [watchOf('a'), watchOf('c')] };
    await nextTick();
    expect(selected().text()).toBe('/c/…');
  });

  it('closes a watch with changes in its log in two steps, by key, button or command', async () => {
    state.value = { watches: [watchOf('a', { received: 1204 }), watchOf('b')] };
    const wrapper = area();
    const dialog = () => wrapper.find('[role="dialog"]');
    const button = (name: string) =>
      wrapper.findAll('button').find((each) => [each.attributes('aria-label'), each.text()].includes(name));
    await wrapper.get('[role="tab"]').trigger('click');
    await wrapper.get('[role="tab"]').trigger('keydown', { key: 'Delete' });
    expect(dialog().attributes('aria-label')).toBe('Close the watch on /a/…?');
    expect(dialog().text()).toContain('Its log is discarded: 1,204 changes.');
    await button('Cancel')?.trigger('click');
    expect(dialog().exists()).toBe(false);
    await button('Close the watch on /b/…')?.trigger('click');
    expect(dialog().attributes('aria-label')).toBe('Close the watch on /b/…?');
    await button('Cancel')?.trigger('click');
    runCommand('watch.close');
    await nextTick();
    expect(calls.stop).not.toHaveBeenCalled();
    await button('Close watch')?.trigger('click');
    expect(calls.stop).toHaveBeenCalledExactlyOnceWith({ watch: 'a' });
    expect(dialog().exists()).toBe(false);
    wrapper.get<HTMLElement>('[role="tab"]').element.focus();
    state.value = { watches: [watchOf('b')] };
    await nextTick();
    await nextTick();
    expect(document.activeElement).toBe(wrapper.get('[role="tab"]').element);
  });

  it('says why it is not live, and where it will resume', () => {
    const failure: FailureValue = { code: 'NO_LEADER', data: { endpoint: 'http://e1' } };
    const resuming = { kind: 'resuming', since: at, failure } as const;
    state.value = { watches: [watchOf('a', { phase: resuming })] };
    const badge = area().get('[role="status"]');
    expect(badge.text()).toBe('resuming…');
    expect(badge.attributes('aria-description')).toContain('It resumes at revision 10');
    expect(badge.attributes('aria-description')).toContain('http://e1 knows of no leader');
  });

  it('says what is missing: events that were compacted, dropped, or did not fit on the disk', () => {
    const file = { path: '/f', events: 9, bytes: 90, droppedBefore: 2 };
    const files: WatchInfo['files'] = [
      { ...file, purpose: 'keep', state: 'writing', failure: null },
      { ...file, purpose: 'tee', state: 'incomplete', failure: { code: 'DISK_FULL', data: { path: '/f' } } },
    ];
    state.value = { watches: [watchOf('a', { gap: 'compacted', dropped: 7, files })] };
    const wrapper = area();
    expect(wrapper.get('[role="tab"]').text()).toContain('compacted');
    expect(wrapper.text()).toContain('5 older rows in the file · 2 older rows dropped');
    expect(wrapper.get('[role="alert"]').text()).toContain('The disk is full');
  });

  it('says what a filter cannot tell without previous values', async () => {
    const watch = watchOf('a');
    state.value = { watches: [{ ...watch, options: { ...watch.options, withPrevious: false } }] };
    const wrapper = area();
    useWatchFilter().form.test = 'changed';
    await expect.poll(() => wrapper.text()).toContain('every modification counts as changed');
  });

  it('keeps a filter for each watch', async () => {
    state.value = { watches: [watchOf('a'), watchOf('b')] };
    await area().get('input[aria-label="Search keys and values"]').setValue('x');
    useWatchFilter().changes = 'deleted';
    useWatches().select('a');
    await nextTick();
    expect(useWatchFilter()).toMatchObject({ typed: '', narrows: false });
    useWatches().select('b');
    await nextTick();
    expect(asked()).toMatchObject({ watch: 'b', search: bytes('x'), changes: ['deleted'] });
  });

  it('filters in the engine, refuses an invalid search, and says when nothing matches', async () => {
    vi.useFakeTimers();
    try {
      state.value = { watches: [watchOf('a')] };
      const wrapper = area();
      const field = wrapper.get('input[aria-label="Search keys and values"]');
      await field.setValue('x\\00');
      vi.advanceTimersByTime(150);
      await nextTick();
      expect(wrapper.text()).toContain('is not a valid byte escape');
      expect(asked()?.search).toEqual(new Uint8Array(0));
      await field.setValue('x\\x00');
      vi.advanceTimersByTime(150);
      await nextTick();
      expect(asked()?.search).toEqual(Uint8Array.of(0x78, 0));
      useWatchFilter().changes = 'put';
      await nextTick();
      expect(asked()?.changes).toEqual(['created', 'modified']);
      expect(wrapper.text()).toContain('No changes match');
      const clear = wrapper.findAll('button').find((button) => button.text() === 'Clear filter');
      await clear?.trigger('click');
      expect(asked()).toMatchObject({
        search: new Uint8Array(0),
        changes: ['created', 'modified', 'deleted'],
      });
    } finally {
      vi.useRealTimers();
    }
  });

  it('shows a chosen change in full, with the diff to the value before, and closes it by Escape', async () => {
    state.value = { watches: [watchOf('a')] };
    rows.value = [eventRow(8, { change: 'modified' }), eventRow(9)];
    const event: WatchEvent = {
      seq: 8,
      at,
      revision: '1208',
      change: 'modified',
      key: bytes('/a/8'),
      value: bytes('{"n":2}'),
      createRevision: '1000',
      version: '4',
      lease: null,
      previous: { value: bytes('{"n":1}'), revision: '1100' },
    };
    calls.event.mockResolvedValue(event);
    const wrapper = area();
    await wrapper.get('[role="option"]').trigger('click');
    await flushPromises();
    expect(calls.event).toHaveBeenCalledWith({ watch: 'a', seq: 8 }, expect.anything());
    const details = wrapper.get('section[aria-label="Change to /a/8"]');
    expect(details.text()).toContain('revision 1,100');
    expect(details.text()).toMatch(/"n": 1\s*} => \{\s*"n": 2/);
    expect(useWatches().follows('a')).toBe(false);
    await details.trigger('keydown', { key: 'Escape' });
    expect(wrapper.find('section').exists()).toBe(false);
    expect(document.activeElement?.getAttribute('role')).toBe('listbox');
  });

  it('follows new changes in each watch by itself: what is read in one does not hold up another', async () => {
    state.value = { watches: [watchOf('a'), watchOf('b')] };
    rows.value = [eventRow(8), eventRow(9)];
    const wrapper = area();
    const follow = () => wrapper.findAll('button').find((each) => each.text() === 'Follow');
    const isOn = () => follow()?.attributes('aria-pressed');
    await follow()?.trigger('click');
    expect(isOn()).toBe('false');
    await wrapper.findAll('[role="tab"]')[0]?.trigger('click');
    await flushPromises();
    expect(isOn()).toBe('true');
    await wrapper.findAll('[role="tab"]')[1]?.trigger('click');
    await flushPromises();
    expect(isOn()).toBe('false');
  });

  it('says of a change that is no creation when its previous value was compacted', () => {
    state.value = { watches: [watchOf('a')] };
    rows.value = [
      eventRow(1),
      eventRow(2, { change: 'modified' }),
      eventRow(3, { change: 'deleted', value: null }),
      eventRow(4, { change: 'modified', previous: cut('before') }),
    ];
    const lines = area()
      .findAll('[role="option"]')
      .map((line) => line.text());
    expect(lines.map((line) => line.includes('(previous value compacted)'))).toEqual([
      false,
      true,
      true,
      false,
    ]);
    expect(lines[1]).not.toContain('new');
  });

  it('says when a change has been dropped from the log', async () => {
    state.value = { watches: [watchOf('a')] };
    rows.value = [eventRow(8)];
    calls.event.mockResolvedValue(null);
    const wrapper = area();
    await wrapper.get('[role="option"]').trigger('click');
    await flushPromises();
    expect(wrapper.text()).toContain('This change was dropped from the log.');
  });
});

it('opens the change that comes after Clear in the place of the chosen one', async () => {
  state.value = { watches: [watchOf('a')] };
  calls.event.mockResolvedValue(null);
  const wrapper = area();
  for (const seq of [8, 9]) {
    rows.value = [eventRow(seq)];
    await flushPromises();
    await wrapper.get('[role="option"]').trigger('click');
    await flushPromises();
    expect(calls.event).toHaveBeenLastCalledWith({ watch: 'a', seq }, expect.anything());
    rows.value = [];
    await flushPromises();
  }
});
