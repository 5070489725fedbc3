import type { FailureValue } from '@shared/contract/base/failures';
import type { EtcdInstall } from '@shared/contract/toolchain';
import { flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import EtcdPath from './EtcdPath.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

fakeLive(fakeEngine.jobs.watch);
const settings = fakeLive(fakeEngine.settings.watch);
const toolchain = fakeLive(fakeEngine.toolchain.watch);

async function shown(etcdPaths: string[], installs: EtcdInstall[] = []) {
  settings.state.value = {
    theme: 'system',
    interfaceSize: 100,
    etcdPaths,
    mirror: '',
    refreshMs: 1000,
    columns: {},
    tour: 'done',
    problem: null,
  };
  toolchain.state.value = {
    installs,
    preferred: null,
    job: null,
    offered: ['3.6.14'],
    pinned: [],
    releaseHost: 'github.com',
    systemPackage: null,
  };
  const wrapper = mount(EtcdPath, { global: { plugins: [createPinia()] } });
  await flushPromises();
  return wrapper;
}

it('a path is added in front of the others, and removed by itself', async () => {
  const update = fakeEngine.settings.update.mockReturnValue(new Promise(() => undefined));
  const wrapper = await shown(['/a', '/b']);
  await wrapper.get('input').setValue(' /c ');
  await wrapper.get('form').trigger('submit');
  await wrapper.get('[aria-label="Remove /a from the list"]').trigger('click');
  expect(update.mock.calls).toEqual([[{ etcdPaths: ['/c', '/a', '/b'] }], [{ etcdPaths: ['/b'] }]]);
});

it('says what is wrong with the etcd at a path, and what to do', async () => {
  const path = '/opt/etcdctl';
  const problem: FailureValue = {
    code: 'ETCD_UNUSABLE',
    data: { path, reason: { kind: 'tool', name: 'etcdctl' } },
  };
  const programs = { version: null, etcdctl: null, etcdutl: null };
  const wrapper = await shown([path], [{ path, source: 'settings', ...programs, clusters: [], problem }]);
  const error = wrapper.get('[role="alert"]').text();
  expect(error).toContain(
    'The etcd at /opt/etcdctl cannot be used: it is the command-line tool etcdctl, not the server.',
  );
  expect(error).toContain('Check the file, or choose another etcd');
});
