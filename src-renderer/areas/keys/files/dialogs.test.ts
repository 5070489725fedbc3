import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { closeReview, openedReview } from '../../../changes/review';
import { fakeEngine, fakeInfo, sampleInfo } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import UiSelect from '../../../ui/form/UiSelect.vue';
import { plainDialog } from '../../../ui/overlays/plain-dialog.fixture';
import ExportDialog from './ExportDialog.vue';
import ImportDialog from './ImportDialog.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);
afterEach(closeReview);

const bytes = (text: string) => new TextEncoder().encode(text);
const connection = { kind: 'local', cluster: 'c1' } as const;
const { sources } = fakeEngine;
fakeLive(fakeEngine.jobs.watch);
fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
const global = () => ({ plugins: [createPinia()], stubs: { UiDialog: plainDialog } });

beforeEach(() => {
  fakeInfo.value = sampleInfo;
  fakeEngine.app.pickFile.mockResolvedValue({ path: '/home/ann/app' });
});

async function exportDialog(count: number, secret: string | null) {
  sources.count.mockResolvedValue({ count, revision: '7', isPartial: false });
  sources.findSecret.mockResolvedValue(secret === null ? null : bytes(secret));
  sources.export.mockResolvedValue({ job: 'j1' });
  const source = { kind: 'connection', connection, prefix: bytes('/app/') } as const;
  const dialog = mount(ExportDialog, { props: { open: true, connection, source }, global: global() });
  await flushPromises();
  await dialog.get('form').trigger('submit');
  await flushPromises();
  return dialog;
}

it('keys without secrets are exported unasked, at the revision that was checked', async () => {
  const dialog = await exportDialog(3, null);
  expect(dialog.text()).not.toContain('secrets');
  expect(sources.export.mock.lastCall?.[0]).toMatchObject({ source: { revision: '7' }, secrets: 'include' });
});

it.each([
  [3, 'These keys hold secrets, for example /app/password'],
  [1_000_000, 'These keys may hold secrets'],
])('an export of %i keys masks secrets unless the user includes them', async (count, question) => {
  expect((await exportDialog(count, '/app/password')).text()).toContain(question);
  expect(sources.export.mock.lastCall?.[0]).toMatchObject({ secrets: 'mask' });
});

it('a file that is not recognised can be imported once its format is chosen', async () => {
  sources.recognise.mockResolvedValue({ format: null, size: 20 });
  sources.inspect.mockResolvedValue({
    keys: 1,
    prefix: null,
    common: bytes('A'),
    first: [bytes('A')],
    skipped: 0,
    isPartial: false,
  });
  const dialog = mount(ImportDialog, {
    props: { open: true, connection, folder: bytes('/app/') },
    global: global(),
  });
  await dialog.get('button').trigger('click');
  await flushPromises();
  await dialog.get('form').trigger('submit');
  expect(dialog.text()).toContain('Quorate does not recognise this file.');
  expect(openedReview.value).toBeNull();

  await dialog.getComponent(UiSelect).setValue('env');
  await flushPromises();
  expect(dialog.get('li').text()).toBe('/app/A');
  await dialog.get('form').trigger('submit');
  expect(openedReview.value?.request).toMatchObject({
    source: { format: 'env', file: { path: '/home/ann/app' } },
    target: { prefix: bytes('/app/') },
    remove: false,
  });
});
