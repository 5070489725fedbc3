import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import DuplicateFolder from './DuplicateFolder.vue';
import TargetFields from './TargetFields.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);

const bytes = (text: string) => new TextEncoder().encode(text);
const connection = { kind: 'local', cluster: 'c1' } as const;
const jobs = fakeLive(fakeEngine.jobs.watch);
const held = fakeLive(fakeEngine.members.held);
fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);

function dialog() {
  const stubs = { UiDialog: { template: '<div><slot /><slot name="footer" /></div>' }, TargetFields: true };
  return mount(DuplicateFolder, {
    props: { open: true, connection, prefix: bytes('/app/') },
    global: { plugins: [createPinia()], stubs },
  });
}

it('a folder that may be read only in part is duplicated in those ranges, when that is chosen', async () => {
  const { duplicate } = fakeEngine.keys.contents;
  duplicate.mockResolvedValue({ job: 'j1' });
  const wrapper = dialog();
  await wrapper.getComponent(TargetFields).setValue('/copy/', 'text');
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  const readable = { key: bytes('/app/a'), rangeEnd: bytes('/app/b') };
  const permitted = [
    { ...readable, access: 'read' as const },
    { key: bytes('/app/d'), rangeEnd: bytes('/app/e'), access: 'write' as const },
  ];
  const failure = {
    code: 'PERMISSION_DENIED',
    data: { user: 'ann', action: 'Range', key: '/app/', permitted },
  } as const;
  jobs.state.value = {
    jobs: [
      {
        id: 'j1',
        kind: 'duplicateFolder',
        about: { prefix: '/app/', target: '/copy/' },
        connection,
        startedAt: '2026-11-27T12:00:00.000Z',
        progress: null,
        step: null,
        status: {
          state: 'failed',
          endedAt: '2026-11-27T12:00:01.000Z',
          trouble: { kind: 'failure', failure },
        },
      },
    ],
  };
  await flushPromises();
  await wrapper
    .findAll('button')
    .find((each) => each.text() === 'Only the permitted range')
    ?.trigger('click');
  await flushPromises();
  expect(duplicate.mock.lastCall?.[0]).toMatchObject({ to: { path: bytes('/copy/') }, within: [readable] });
});

it('warns when the target is being deleted', async () => {
  const status = { state: 'running', cancelling: false } as const;
  const job = {
    id: 'j1',
    connection,
    startedAt: '2026-11-27T12:00:00.000Z',
    progress: null,
    step: null,
    status,
  };
  jobs.state.value = { jobs: [{ ...job, kind: 'removePrefix', about: { prefix: '/old/' } }] };
  const wrapper = dialog();
  await flushPromises();
  expect(wrapper.text()).not.toContain('A job is not complete');
  await wrapper.getComponent(TargetFields).setValue('/old/app/', 'text');
  expect(wrapper.text()).toContain('A job is not complete');
});

async function submitTo(id: string) {
  fakeEngine.keys.contents.duplicate.mockResolvedValue({ job: 'j1' });
  const wrapper = dialog();
  await wrapper.getComponent(TargetFields).setValue({ kind: 'remote', id }, 'connection');
  await wrapper.get('form').trigger('submit');
  return wrapper;
}

it('is not called started while its target is checked, and closing cancels it', async () => {
  let answer = (): void => undefined;
  fakeEngine.keys.contents.store.mockReturnValue(new Promise((resolve) => (answer = () => resolve('other'))));
  const wrapper = await submitTo('slow');
  expect(wrapper.text()).toContain('Checking the target');
  expect(wrapper.text()).not.toContain('Already started');
  wrapper.unmount();
  answer();
  await flushPromises();
  expect(fakeEngine.keys.contents.duplicate).not.toHaveBeenCalled();
});

it('needs a second press when its target could not be checked', async () => {
  let fail = (): void => undefined;
  fakeEngine.keys.contents.store.mockReturnValue(
    new Promise((_, reject) => (fail = () => reject(new Error('no leader')))),
  );
  const wrapper = await submitTo('leaderless');
  fail();
  await flushPromises();
  expect(fakeEngine.keys.contents.duplicate).not.toHaveBeenCalled();
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(fakeEngine.keys.contents.duplicate).toHaveBeenCalledOnce();
});

it('says when its job waits for a leader', async () => {
  const target = { kind: 'remote', id: 'electing' } as const;
  const wrapper = await submitTo(target.id);
  const job = {
    id: 'j1',
    connection: target,
    startedAt: '2026-11-27T12:00:00.000Z',
    progress: null,
    step: null,
  };
  const status = { state: 'running', cancelling: false } as const;
  jobs.state.value = {
    jobs: [{ ...job, status, kind: 'duplicateFolder', about: { prefix: '/app/', target: '/app/' } }],
  };
  await flushPromises();
  expect(wrapper.text()).not.toContain('Waiting for a leader');
  held.state.value = [{ connection: target, writes: [{ id: 'w1', sender: null }] }];
  await flushPromises();
  expect(wrapper.text()).toContain('Waiting for a leader');
});
