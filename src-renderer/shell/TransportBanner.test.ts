import { enableAutoUnmount, mount } from '@vue/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { nextTick } from 'vue';
import { fakeInfo, fakeTransportState, sampleInfo } from '../rpc/fake-engine.fixture';
import TransportBanner from './TransportBanner.vue';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);

enableAutoUnmount(afterEach);

test('a lost engine is said, until it answers again', async () => {
  fakeInfo.value = sampleInfo;
  const wrapper = mount(TransportBanner);
  expect(wrapper.text()).toBe('');
  fakeTransportState.value = 'lost';
  await nextTick();
  expect(wrapper.text()).toContain('Lost the connection to Quorate.');
  expect(wrapper.get('button').text()).toBe('Try now');
  fakeInfo.value = { ...sampleInfo, engine: 'e2' };
  fakeTransportState.value = 'open';
  await nextTick();
  expect(wrapper.text()).toBe('');
});

test('an engine of another version asks for a reload', async () => {
  fakeInfo.value = sampleInfo;
  const wrapper = mount(TransportBanner);
  fakeInfo.value = { ...sampleInfo, version: '1.1.0', engine: 'e2' };
  await nextTick();
  expect(wrapper.text()).toContain('Quorate 1.1.0 runs now');
  expect(wrapper.get('button').text()).toBe('Reload the window');
});

test('a browser is told to open the new address, and a window of the app is not', async () => {
  fakeInfo.value = sampleInfo;
  const wrapper = mount(TransportBanner);
  fakeTransportState.value = 'lost';
  await nextTick();
  expect(wrapper.text()).toContain('If it was stopped, start it again.');
  fakeInfo.value = { ...sampleInfo, host: 'serve' };
  await nextTick();
  expect(wrapper.text()).toContain('start it again and open the address that it prints');
});

test('a data folder that is gone is said while it is, with what to do', async () => {
  fakeInfo.value = sampleInfo;
  const wrapper = mount(TransportBanner);
  fakeInfo.value = { ...sampleInfo, folderProblem: { code: 'DATA_FOLDER_GONE', data: { path: '/data' } } };
  await nextTick();
  expect(wrapper.text()).toContain('data folder was removed, renamed or replaced: /data. Nothing is saved');
  expect(wrapper.text()).toContain('Put it back');
  expect(wrapper.find('button').exists()).toBe(false);
  fakeInfo.value = sampleInfo;
  await nextTick();
  expect(wrapper.text()).toBe('');
});
