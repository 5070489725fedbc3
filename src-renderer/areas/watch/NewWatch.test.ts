import type { FailureValue } from '@shared/contract/base/failures';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { dialogInPlace, isLocked } from '../../ui/overlays/real-dialog.fixture';
import NewWatch from './NewWatch.vue';

const calls = fakeEngine.watch;
const { state } = fakeLive(calls.state);
const shown: StorePart<typeof useConnection, 'ref'> = { ref: { kind: 'local', cluster: 'c' } };

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  state.value = { watches: [] };
});

const inPlace = { template: '<div><slot /><slot name="footer" /></div>' };

/** The open dialog, rendered in place. */
function dialog(stubs: object = { UiDialog: inPlace }) {
  const wrapper = mount(NewWatch, {
    attachTo: document.body,
    props: { open: true },
    global: { stubs: { ...stubs } },
  });
  /** A field, by its label. */
  const field = (label: string) => {
    const id =
      wrapper
        .findAll('label')
        .find((each) => each.text() === label)
        ?.attributes('for') ?? '';
    return wrapper.get<HTMLInputElement>(`[id="${id}"]`);
  };
  const radio = (name: string) => wrapper.findAll('[role="radio"]').find((each) => each.text() === name);
  return { wrapper, field, radio };
}

it('shows a mistake beside its field, and keeps the input', async () => {
  const { wrapper, field: fieldOf, radio } = dialog();
  await radio('Prefix')?.trigger('click');
  const field = fieldOf('Prefix to watch');
  await field.setValue('a\\q');
  await wrapper.get('form').trigger('submit');
  expect(calls.start).not.toHaveBeenCalled();
  const message = wrapper.get(`[id="${field.attributes('aria-describedby') ?? ''}"]`);
  expect(message.text()).toContain('“\\q” at position 1');
  expect(field.attributes('aria-invalid')).toBe('true');

  const denied: FailureValue = {
    code: 'PERMISSION_DENIED',
    data: { user: 'ann', action: 'Watch', key: '[/a, /b)' },
  };
  calls.start.mockRejectedValue(denied);
  await field.setValue('/a');
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(wrapper.get('form [role="alert"]').text()).toContain(
    'User “ann” is not allowed to watch the keys that start with /a.',
  );
  expect(field.element.value).toBe('/a');
});

it('offers to watch what is permitted of a range that is refused as a whole', async () => {
  const { wrapper } = dialog();
  const bytes = (text: string) => new TextEncoder().encode(text);
  const permitted = [
    { key: bytes('/a/'), rangeEnd: bytes('/a0'), access: 'read' as const },
    { key: bytes('/b'), rangeEnd: bytes('/d'), access: 'readwrite' as const },
    { key: bytes('/x'), rangeEnd: bytes(''), access: 'write' as const },
  ];
  const data = { user: 'ann', action: 'Watch', key: '[/, 0)', permitted };
  calls.start.mockRejectedValueOnce({ code: 'PERMISSION_DENIED', data });
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(wrapper.get('form [role="alert"]').text()).toContain(', write /x');
  calls.start.mockResolvedValue({ watch: 'w9' });
  const offer = wrapper.findAll('button').find((each) => each.text() === 'Watch the 2 permitted ranges');
  await offer?.trigger('click');
  await flushPromises();
  expect(calls.start.mock.calls.slice(-2).map(([{ range }]) => range)).toEqual([
    { kind: 'prefix', key: bytes('/a/') },
    { kind: 'range', key: bytes('/b'), rangeEnd: bytes('/d') },
  ]);
  expect(wrapper.find('form [role="alert"]').exists()).toBe(false);
});

it('keeps the input while another area is shown, and is empty once the watch has started', async () => {
  calls.start.mockResolvedValue({ watch: 'new' });
  const before = dialog();
  await before.radio('Key')?.trigger('click');
  await before.radio('Revision')?.trigger('click');
  await before.field('Key to watch').setValue('/half');
  await before.field('Revision to start from').setValue('12');
  before.wrapper.unmount();

  const { wrapper, field } = dialog();
  const values = () => ['Key to watch', 'Revision to start from'].map((name) => field(name).element.value);
  expect(values()).toEqual(['/half', '12']);
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(wrapper.emitted('update:open')).toEqual([[false]]);
  expect(values()).toEqual(['', '']);
});

it('refuses an impossible revision beside its field', async () => {
  const { wrapper, field: fieldOf, radio } = dialog();
  await radio('Revision')?.trigger('click');
  const field = fieldOf('Revision to start from');
  await field.setValue('9223372036854775808');
  await wrapper.get('form').trigger('submit');
  expect(calls.start).not.toHaveBeenCalled();
  expect(wrapper.get('form [role="alert"]').text()).toBe('Revisions end at 9,223,372,036,854,775,807.');
});

it('takes no typing while the watch is started', async () => {
  calls.start.mockReturnValue(new Promise(() => undefined));
  const { wrapper, field, radio } = dialog(dialogInPlace);
  await radio('Prefix')?.trigger('click');
  await field('Prefix to watch').setValue('/a');
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(isLocked(field('Prefix to watch'))).toBe(true);
});
