import { blindSpot, defaultOptions } from '@shared/contract/watch';
import { type AlertInfo, noCondition } from '@shared/contract/watch-rules';
import { flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { t } from '../../../i18n/text';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { showToast } from '../../../ui/overlays/toast';
import AlertDialog from './AlertDialog.vue';
import AlertItem from './AlertItem.vue';
import { useAlerts } from './alerts';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../ui/overlays/toast', () => ({ showToast: vi.fn() }));
vi.mock('../../../connection/current', () => ({
  useConnection: () => ({ ready: true, find: () => ({ name: 'staging' }) }),
}));
const live = fakeLive(fakeEngine.watch.alerts);

beforeEach(() => {
  setActivePinia(createPinia());
  vi.mocked(showToast).mockClear();
});
afterEach(() => useAlerts().$dispose());

const armed: AlertInfo = {
  id: 'a',
  connection: { kind: 'remote', id: 'r' },
  watch: 'w',
  watchFailure: null,
  rule: {
    name: 'deploys',
    changes: ['deleted'],
    condition: noCondition,
    quietSeconds: 60,
    notifies: false,
    sounds: false,
    command: '',
  },
  matched: 0,
  fired: 0,
  gaps: 0,
  last: null,
  commandFailure: null,
  commandsSkipped: 0,
};

it('an alert whose watch ends is announced once, and says why it cannot fire', async () => {
  const ended: AlertInfo = { ...armed, watchFailure: { code: 'PASSWORD_MISSING', data: { user: 'alice' } } };
  useAlerts();
  for (const alert of [armed, ended, { ...ended }]) {
    live.send({ alerts: [alert], failedFiles: [] });
    await flushPromises();
  }
  const why = /^This alert cannot fire while its watch is stopped\..*alice/;
  expect(vi.mocked(showToast).mock.calls.map(([{ text }]) => text)).toEqual([expect.stringMatching(why)]);
  expect(vi.mocked(showToast).mock.lastCall).toMatchObject([{ title: 'deploys (staging)', stays: true }]);
  const item = mount(AlertItem, { props: { alert: ended }, shallow: true });
  expect(item.findAll('p').at(-1)?.text()).toMatch(why);
});

it('a new window announces an alert that cannot fire, but not what fired before', async () => {
  useAlerts();
  const last = { at: '2026-11-23T10:00:00.000Z', seq: 1, change: 'deleted', key: 'k' } as const;
  const watchFailure = { code: 'PASSWORD_MISSING', data: { user: 'alice' } } as const;
  live.send({ alerts: [{ ...armed, fired: 1, last, watchFailure }], failedFiles: [] });
  await flushPromises();
  expect(vi.mocked(showToast).mock.calls.map(([{ text }]) => text)).toEqual([
    expect.stringContaining('cannot fire'),
  ]);
});

it('a file of a watch that fails is announced once', async () => {
  const path = '/logs/watch.jsonl';
  const file = { path, failure: { code: 'DISK_FULL', data: { path } } } as const;
  useAlerts();
  for (const failedFiles of [[], [file], [file]]) {
    live.send({ alerts: [], failedFiles });
    await flushPromises();
  }
  expect(vi.mocked(showToast).mock.calls).toMatchObject([
    [{ title: 'A watch has stopped writing its file', text: expect.stringContaining(path) as string }],
  ]);
});

it('the example of a command does not let a key pass as an option', () => {
  expect(t('watch.alert.commandHint')).toContain(' -- "$QUORATE_KEY"');
});

it('each gap in the watch of an alert is announced once, and the alert keeps saying so', async () => {
  useAlerts();
  for (const gaps of [0, 1, 1, 2]) {
    live.send({ alerts: [{ ...armed, gaps }], failedFiles: [] });
    await flushPromises();
  }
  expect(vi.mocked(showToast).mock.calls.map(([{ text }]) => text)).toEqual([
    t('watch.alert.gap'),
    t('watch.alert.gap'),
  ]);
  const item = mount(AlertItem, { props: { alert: { ...armed, gaps: 1 } }, shallow: true });
  expect(item.text()).toContain('may have missed changes');
});

it.each([
  ['put', false],
  ['delete', true],
  ['all', true],
] as const)('an alert for deletions on a watch of %s events is saved: %s', async (types, isSaved) => {
  fakeEngine.watch.setAlert.mockResolvedValue();
  const plain = { template: '<div><slot /></div>' };
  const dialog = mount(AlertDialog, {
    props: { watch: 'w', alert: null, rule: armed.rule, options: { ...defaultOptions, types } },
    global: { stubs: { ConditionFields: plain, UiDialog: plain } },
  });
  await dialog.get('form').trigger('submit');
  expect(fakeEngine.watch.setAlert).toHaveBeenCalledTimes(Number(isSaved));
  expect(dialog.text().includes('could never fire')).toBe(!isSaved);
  dialog.unmount();
});

it.each([
  ['deleted', { lease: 'any' }, true],
  ['deleted', { field: 'a' }, true],
  ['deleted', { key: '/a*' }, false],
  ['modified', { test: 'changed' }, true],
  ['modified', { test: 'is' }, false],
  ['created', { test: 'changed' }, false],
] as const)('a rule for %s keys with %j needs previous values: %s', (change, part, needs) => {
  const isRefused = (withPrevious: boolean) =>
    blindSpot(
      { changes: [change], condition: { ...noCondition, ...part } },
      { ...defaultOptions, withPrevious },
    ) !== null;
  expect([isRefused(false), isRefused(true)]).toEqual([needs, false]);
});

it('the dialog keeps what was typed until it is cancelled', async () => {
  const UiDialog = { template: '<div><slot /><footer><slot name="footer" /></footer></div>' };
  const opened = () =>
    mount(AlertDialog, {
      props: { watch: 'w', alert: null, rule: armed.rule, options: defaultOptions },
      global: { stubs: { ConditionFields: true, UiDialog } },
    });
  const first = opened();
  await first.get('input').setValue('rollbacks');
  first.unmount();

  const second = opened();
  expect(second.get('input').element.value).toBe('rollbacks');
  await second.get('footer button').trigger('click');
  second.unmount();

  const third = opened();
  expect(third.get('input').element.value).toBe('deploys');
  third.unmount();
});
