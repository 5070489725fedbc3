import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { reactive } from 'vue';
import { runCommand } from '../../actions/commands';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import { watchOf } from './watch.fixture';
import WatchArea from './WatchArea.vue';

const { state } = fakeLive(fakeEngine.watch.state);
fakeLive(fakeEngine.watch.alerts);
fakeLive(fakeEngine.settings.watch);
const shown = reactive<StorePart<typeof useConnection, 'ref' | 'cluster'>>({ ref: null, cluster: null });

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../connection/current', () => ({ useConnection: () => Object.assign(shown, { ready: true }) }));
enableAutoUnmount(afterEach);

it.each(['watch.new', 'watch.save'])(
  'the dialog of %s closes when another connection is shown',
  async (id) => {
    setActivePinia(createPinia());
    shown.ref = { kind: 'local', cluster: 'one' };
    state.value = { watches: [watchOf('a')] };
    const area = mount(WatchArea, { global: { stubs: { UiDialog: plainDialog, WatchLog: true } } });
    const openDialogs = () => area.findAllComponents(plainDialog).filter((each) => each.props('open'));
    runCommand(id);
    await flushPromises();
    expect(openDialogs()).toHaveLength(1);

    shown.ref = { kind: 'local', cluster: 'other' };
    state.value = { watches: [watchOf('b')] };
    await flushPromises();
    expect(openDialogs()).toHaveLength(0);
  },
);
