import { flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, vi } from 'vitest';
import { useConnection } from '../connection/current';
import { firstRows } from '../lists/first-rows.fixture';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { fakeList } from '../rpc/fake-list.fixture';
import { fakeLive } from '../rpc/fake-live.fixture';
import { plainDialog } from '../ui/overlays/plain-dialog.fixture';
import { dismissToast, toasts } from '../ui/overlays/toast';
import { clusters, production } from './change.fixture';
import ChangeDialogs from './ChangeDialogs.vue';
import { closeReview } from './review';
// Loaded ahead, so that no test spends its time on them.
import './JournalDialog.vue';
import './ReviewDialog.vue';

/** The dialogs of changes on the fake engine, with "production" shown. Call it at the top of a test file. */
export function changeWindow() {
  const local = fakeLive(fakeEngine.local.watch);
  fakeLive(fakeEngine.connections.watch);
  fakeLive(fakeEngine.members.held);
  fakeLive(fakeEngine.members.watch);
  let wrapper: ReturnType<typeof mount>;
  afterEach(() => {
    closeReview();
    wrapper.unmount();
    for (const { id } of toasts.value) dismissToast(id);
  });

  async function settle(): Promise<void> {
    await flushPromises();
    await vi.dynamicImportSettled();
    await flushPromises();
  }
  function button(name: string) {
    const found = wrapper.findAll('button').find((each) => each.text() === name);
    if (!found) throw new Error(`There is no button "${name}" in: ${wrapper.text()}`);
    return found;
  }

  return {
    plan: fakeLive(fakeEngine.changes.plan).state,
    rows: fakeList(fakeEngine.changes.rows),
    jobs: fakeLive(fakeEngine.jobs.watch).state,
    journal: fakeLive(fakeEngine.changes.journal).state,
    async open(): Promise<void> {
      const pinia = createPinia();
      setActivePinia(pinia);
      local.state.value = { clusters, unreadable: [] };
      const stubs = {
        UiDialog: plainDialog,
        UiVirtualList: { extends: firstRows, props: { attributes: Function } },
        RowValues: true,
      };
      wrapper = mount(ChangeDialogs, { global: { plugins: [pinia], stubs } });
      useConnection().select(production);
      await settle();
    },
    settle,
    button,
    async press(name: string): Promise<void> {
      await button(name).trigger('click');
      await settle();
    },
    get: (selector: string) => wrapper.get(selector),
    textsOf: (selector: string) => wrapper.findAll(selector).map((each) => each.text()),
    text: () => wrapper.text(),
  };
}
