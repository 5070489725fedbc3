import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import ConfigForm from './ConfigForm.vue';
import { useConfigEditor } from './editor';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({ useConnection: () => ({ isRemoved: () => false }) }));

enableAutoUnmount(afterEach);

/** A form with a valid port, whose schema refuses each change. */
function refusingForm() {
  setActivePinia(createPinia());
  const problems = [{ name: 'port', field: 'port', rule: 'maximum' as const, limit: '65535' }];
  fakeEngine.patterns.change.mockResolvedValue({ kind: 'invalid', problems });
  const state = sampleSite([sampleEntry({ name: 'port', value: '80' })]);
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  return { editor, form: mount(ConfigForm, { props: { editor, apps: [] } }) };
}

it('a refused rollback names the refused value, and does not mark the valid one', async () => {
  const { editor, form } = refusingForm();
  await editor.send([editor.editOf('port', '99999')]);
  await flushPromises();
  expect(form.get('li textarea').attributes('aria-invalid')).not.toBe('true');
  expect(form.get('li').text()).not.toContain('65535');
  expect(form.get('[role="alert"]').text()).toContain('port → 99999: port must be at most 65535');
});

it('a refused edit is marked in its field', async () => {
  const { editor, form } = refusingForm();
  editor.set('port', '99999');
  await editor.send(editor.drafts);
  await flushPromises();
  expect(form.get('li textarea').attributes('aria-invalid')).toBe('true');
  expect(form.get('[role="alert"]').text()).not.toContain('65535');
});
