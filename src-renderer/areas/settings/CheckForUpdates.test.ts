import { flushPromises, mount } from '@vue/test-utils';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { runCommand } from '../../actions/commands';
import { renderless } from '../../navigation/renderless';
import { shownArea } from '../../navigation/shown-area';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import CheckForUpdates from './CheckForUpdates.vue';
import { registerUpdateCommand } from './updates';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

const ask = fakeEngine.app.checkForUpdates;
beforeEach(() => void ask.mockReset());

async function shown() {
  const wrapper = mount(CheckForUpdates);
  onTestFinished(() => wrapper.unmount());
  await flushPromises();
  const press = () => wrapper.get('button').trigger('click').then(flushPromises);
  return { wrapper, press };
}

it('asks only when the user does, and links to a newer release', async () => {
  ask.mockResolvedValue({ kind: 'newer', version: '2.0.0', url: 'https://example.com/v2' });
  const { wrapper, press } = await shown();
  expect(ask).not.toHaveBeenCalled();
  await press();
  expect(wrapper.get('[role="status"]').text()).toContain('Quorate 2.0.0 is available.');
  expect(wrapper.get('a').attributes()).toMatchObject({ href: 'https://example.com/v2', target: '_blank' });
});

it('shows a failure, and replaces it with the next result', async () => {
  ask.mockRejectedValueOnce(new Error('no answer')).mockResolvedValue({ kind: 'upToDate' });
  const { wrapper, press } = await shown();
  await press();
  expect(wrapper.get('[role="alert"]').text()).toContain('no answer');
  await press();
  expect(wrapper.text()).toBe('Check for updatesYou have the latest release.');
});

it('the command opens the settings with the result', async () => {
  ask.mockResolvedValue({ kind: 'noAddress' });
  const commands = mount(renderless(registerUpdateCommand));
  onTestFinished(() => commands.unmount());
  runCommand('settings.updates');
  expect(shownArea.value).toBe('settings');
  expect((await shown()).wrapper.text()).toContain('This build has no address');
});
