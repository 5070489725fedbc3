import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { watchOf } from '../watch.fixture';
import SaveLog from './SaveLog.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);

const { holdsSecrets, startFile } = fakeEngine.watch;
const UiDialog = {
  props: ['open', 'title'],
  template: '<div v-if="open">{{ title }}<slot /><slot name="footer" /></div>',
};

async function submitted(purpose: string, hasSecrets: boolean) {
  setActivePinia(createPinia());
  holdsSecrets.mockResolvedValue(hasSecrets);
  startFile.mockResolvedValue({ path: '/a.jsonl' });
  const dialog = mount(SaveLog, {
    props: { open: true, watch: watchOf('a') },
    global: { stubs: { UiDialog } },
  });
  await dialog.getComponent({ name: 'UiRadios' }).setValue(purpose);
  await dialog.get('form').trigger('submit');
  await flushPromises();
  return dialog;
}

it('a log without secrets is saved at once', async () => {
  await submitted('export', false);
  expect(startFile).toHaveBeenCalledOnce();
});

it.each([
  ['export', true, 'These changes hold secrets'],
  ['keep', false, 'Later changes can hold secrets'],
])(
  'the file of %s begins only after the user agrees to its secrets',
  async (purpose, hasSecrets, question) => {
    const dialog = await submitted(purpose, hasSecrets);
    expect(dialog.text()).toContain(question);
    expect(startFile).not.toHaveBeenCalled();
    await dialog
      .findAll('button')
      .find((each) => each.text() === 'Save with secrets')
      ?.trigger('click');
    expect(startFile).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ purpose }));
  },
);
