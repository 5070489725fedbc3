import type { FailureValue } from '@shared/contract/base/failures';
import type { KeysStatus } from '@shared/contract/keys';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { anySender, fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { dialogInPlace, isLocked } from '../../ui/overlays/real-dialog.fixture';
import { toasts } from '../../ui/overlays/toast';
import { undecoded, withoutFormats } from '../../values/decoded.fixture';
import CreateKey from './CreateKey.vue';

vi.mock('../../connection/current', () => ({ useConnection: () => ({ isRemoved: () => false }) }));
vi.mock('../../connection/UnlockButton.vue', () => ({ default: () => null }));
vi.mock('../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

withoutFormats();
const { put } = fakeEngine.keys;
const { state: status } = fakeLive(fakeEngine.keys.status);

const bytes = (text: string) => new TextEncoder().encode(text);
const connection = { kind: 'local', cluster: 'c1' } as const;
/** Renders dialogs in place. */
const plainDialog = {
  props: ['open', 'title'],
  emits: ['update:open'],
  template: `<div v-if="open" role="dialog" :aria-label="title" @keydown.esc="$emit('update:open', false)">
    <slot /><slot name="footer" /></div>`,
};
const plainEditor = {
  props: ['modelValue', 'label'],
  emits: ['update:modelValue'],
  template: `<textarea :aria-label="label" :value="modelValue"
    @input="$emit('update:modelValue', $event.target.value)"></textarea>`,
};

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  put.mockResolvedValue({ kind: 'saved', revision: '7' });
});

function show(prefix = '/app/', dialog: object = { UiDialog: plainDialog }) {
  const opened = vi.fn();
  const wrapper = mount(CreateKey, {
    attachTo: document.body,
    props: {
      open: true,
      connection,
      prefix: bytes(prefix),
      onOpen: opened,
      'onUpdate:open': (open: boolean) => void wrapper.setProps({ open }),
    },
    global: { stubs: { ...dialog, UiCodeEditor: plainEditor } },
  });
  /** The field whose label has this name. */
  const field = (name: string) => {
    const label = wrapper.findAll('label').find((each) => each.text() === name);
    return wrapper.get<HTMLInputElement>(`[id="${label?.attributes('for') ?? ''}"]`);
  };
  const value = () => wrapper.get<HTMLTextAreaElement>('textarea[aria-label="Value"]');
  const button = (name: string) => wrapper.findAll('button').find((each) => each.text() === name);
  const submit = async () => {
    await wrapper.get('form').trigger('submit');
    await flushPromises();
  };
  /** The message beside a field. */
  const said = (name: string) => {
    const id = field(name).attributes('aria-describedby') ?? '';
    return id
      .split(' ')
      .map((each) => wrapper.find(`[id="${each}"]`).text())
      .join(' ');
  };
  const typed = () => [field('Key').element.value, value().element.value, field('Lease').element.value];
  return { wrapper, opened, field, value, button, submit, said, typed };
}

describe('the form of a new key', () => {
  it('starts with the folder, writes only if the key does not exist, and opens it', async () => {
    const { wrapper, opened, field, value, submit } = show();
    expect(field('Key').element.value).toBe('/app/');
    await field('Key').setValue('/app/color\\xff');
    await value().setValue('blue');
    await field('Lease').setValue('007B');
    await submit();
    const key = Uint8Array.of(...bytes('/app/color'), 0xff);
    expect(put).toHaveBeenCalledExactlyOnceWith(
      {
        connection,
        key,
        value: bytes('blue'),
        lease: { kind: 'lease', id: '7b' },
        guard: { kind: 'absent' },
      },
      anySender,
    );
    expect(wrapper.find('[role="dialog"]').exists()).toBe(false);
    expect(opened).toHaveBeenCalledExactlyOnceWith(key);
  });

  it('takes no more typing while the key is being sent', async () => {
    const { field, value, submit } = show('/app/', dialogInPlace);
    await flushPromises();
    put.mockReturnValue(new Promise(() => undefined));
    await field('Key').setValue('/app/color');
    const locked = () => [field('Key'), value(), field('Lease')].map(isLocked);
    expect(locked()).toEqual([false, false, false]);
    await submit();
    expect(locked()).toEqual([true, true, true]);
  });

  it('creates the key only in the cluster that was shown when it opened, until the user was told of the other', async () => {
    const ofCluster = (clusterId: string): KeysStatus => {
      const phase = { kind: 'live' } as const;
      return { phase, keys: 1, revision: '2', scope: { kind: 'all' }, relisted: null, clusterId };
    };
    status.value = ofCluster('a');
    const { field, submit, wrapper } = show();
    await flushPromises();
    status.value = ofCluster('b');
    await flushPromises();
    await field('Key').setValue('/app/a');
    put.mockRejectedValueOnce({ code: 'OTHER_CLUSTER', data: { endpoint: 'http://n1:2379', action: 'Put' } });
    await submit();
    expect(put.mock.lastCall?.[0].guard).toEqual({ kind: 'absent', clusterId: 'a' });
    expect(wrapper.text()).toContain('Another cluster answers');
    await submit();
    expect(put.mock.lastCall?.[0].guard).toEqual({ kind: 'absent', clusterId: 'b' });
  });

  it.each([
    ['Key', '', 'A key needs at least one byte.'],
    ['Key', 'a\\q', '“\\q” at position 2 is not a valid byte escape.'],
    ['Lease', 'xyz', 'A lease ID is 1 to 16 hex digits, or a decimal that is negative or longer, and not 0.'],
  ])('refuses %s “%s” beside its field, without a request', async (name, text, sentence) => {
    const { field, submit, said } = show();
    await field('Key').setValue('/app/a');
    await field(name).setValue(text);
    await submit();
    expect(put).not.toHaveBeenCalled();
    expect(said(name)).toContain(sentence);
    expect(field(name).element.value).toBe(text);
  });

  it('takes the lease in decimal, as Go prints it', async () => {
    const { field, submit } = show();
    await field('Key').setValue('/app/a');
    await field('Lease').setValue('-5');
    await submit();
    expect(put).toHaveBeenCalledWith(
      expect.objectContaining({ lease: { kind: 'lease', id: 'fffffffffffffffb' } }),
      anySender,
    );
  });

  it('begins with a lease, which does not count as typed', async () => {
    const { wrapper, typed } = show('');
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, withLease: '694d9e2a5b1c0c0a' });
    expect(typed()[2]).toBe('694d9e2a5b1c0c0a');
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, withLease: '' });
    expect(typed()[2]).toBe('');
  });

  it('shows a refusal of etcd beside its field until the field changes', async () => {
    const gone: FailureValue = { code: 'LEASE_NOT_FOUND', data: { lease: '7b' } };
    put.mockRejectedValue(gone);
    const { field, submit, said, value } = show();
    await field('Key').setValue('/app/a');
    await value().setValue('1');
    await field('Lease').setValue('7b');
    await submit();
    expect(said('Lease')).toContain('There is no lease 7b');
    expect([field('Key').element.value, value().element.value]).toEqual(['/app/a', '1']);
    await field('Lease').setValue('7c');
    expect(said('Lease')).not.toContain('There is no lease');
  });

  it('creates a key with invalid JSON in JSON mode only when the user confirms it', async () => {
    const { wrapper, field, value, submit } = show();
    await field('Key').setValue('/app/a');
    await value().setValue('{"a": 1,}');
    await wrapper
      .findAll('[role="radio"]')
      .find((each) => each.text() === 'JSON')
      ?.trigger('click');
    await submit();
    expect(put).not.toHaveBeenCalled();
    expect(wrapper.text()).toContain('This is not valid JSON');
    await submit();
    expect(put).toHaveBeenCalledTimes(1);
  });

  it('overwrites no key: it offers to open the existing one', async () => {
    const at = { createRevision: '1204', modRevision: '1204', version: '1' };
    const current = { key: bytes('/app/a'), value: bytes('1'), ...at, lease: null };
    put.mockResolvedValue({ kind: 'conflict', current });
    const { wrapper, opened, field, button, submit } = show();
    await field('Key').setValue('/app/a');
    await submit();
    expect(wrapper.get('[role="alert"]').text()).toContain('already exists (revision 1,204)');
    expect(field('Key').attributes('aria-invalid')).toBe('true');
    await button('Open it')?.trigger('click');
    expect(opened).toHaveBeenCalledExactlyOnceWith(bytes('/app/a'));
  });

  it('keeps its input after Escape and after leaving the area, and says so; is empty once the key was written', async () => {
    const first = show();
    await first.field('Key').setValue('/app/half');
    await first.value().setValue('typed');
    await first.field('Lease').setValue('7b');
    await first.wrapper.get('[role="dialog"]').trigger('keydown', { key: 'Escape' });
    expect(first.wrapper.find('[role="dialog"]').exists()).toBe(false);
    first.wrapper.unmount();

    const second = show();
    expect(second.typed()).toEqual(['/app/half', 'typed', '7b']);
    expect(second.wrapper.text()).toContain('What you typed earlier is back.');
    await second.submit();
    await second.wrapper.setProps({ open: true });
    expect(second.typed()).toEqual(['/app/', '', '']);
    expect(second.wrapper.text()).not.toContain('What you typed earlier');
  });

  it('shows what was typed for one folder in no other folder', async () => {
    const { wrapper, value, typed } = show('/kbd/');
    await value().setValue('typed');
    await wrapper.get('[role="dialog"]').trigger('keydown', { key: 'Escape' });
    await wrapper.setProps({ open: true, prefix: bytes('/app/') });
    expect(typed()).toEqual(['/app/', '', '']);
    expect(wrapper.text()).not.toContain('What you typed earlier');
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, prefix: bytes('/kbd/') });
    expect(typed()).toEqual(['/kbd/', 'typed', '']);
  });

  it('Cancel discards the input, and Clear what came back', async () => {
    const { wrapper, field, value, button, typed } = show();
    await value().setValue('typed');
    await button('Cancel')?.trigger('click');
    await wrapper.setProps({ open: true });
    expect(typed()).toEqual(['/app/', '', '']);

    await value().setValue('again');
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true });
    expect(typed()).toEqual(['/app/', 'again', '']);
    await button('Clear')?.trigger('click');
    expect(typed()).toEqual(['/app/', '', '']);
    expect(wrapper.text()).not.toContain('What you typed earlier');
    expect(document.activeElement).toBe(field('Key').element);
  });

  it('knows its write after the area was left, and closes when that has succeeded', async () => {
    let finish = (): void => undefined;
    put.mockReturnValue(new Promise((resolve) => (finish = () => resolve({ kind: 'saved', revision: '7' }))));
    const first = show();
    await first.field('Key').setValue('/app/a');
    await first.submit();
    first.wrapper.unmount();
    const second = show('/app/', dialogInPlace);
    await flushPromises();
    expect(isLocked(second.field('Key'))).toBe(true);
    expect(second.button('Cancel')).toBeUndefined();
    await second.submit();
    expect(put).toHaveBeenCalledOnce();
    finish();
    await flushPromises();
    expect(second.wrapper.props('open')).toBe(false);
  });

  it('a key that is written after its dialog closed is announced, and not opened', async () => {
    let finish = (): void => undefined;
    put.mockReturnValue(new Promise((resolve) => (finish = () => resolve({ kind: 'saved', revision: '7' }))));
    const { wrapper, opened, field, submit } = show();
    await field('Key').setValue('/app/late');
    await submit();
    await wrapper.setProps({ open: false });
    finish();
    await flushPromises();
    expect(opened).not.toHaveBeenCalled();
    expect(toasts.value.at(-1)?.title).toBe('Created /app/late');
  });

  it('a key that is written after its dialog closed leaves the dialog of another folder alone', async () => {
    let finish = (): void => undefined;
    put.mockReturnValue(new Promise((resolve) => (finish = () => resolve({ kind: 'saved', revision: '7' }))));
    const { wrapper, opened, field, value, button, submit, typed } = show('/kbd/');
    await field('Key').setValue('/kbd/a');
    await submit();
    await button('Close')?.trigger('click');
    await wrapper.setProps({ open: true, prefix: bytes('/app/') });
    await value().setValue('other');
    finish();
    await flushPromises();
    expect(typed()).toEqual(['/app/', 'other', '']);
    expect(opened).not.toHaveBeenCalled();
  });

  it('has its caret behind the folder, even when a dialog selects the field that it gives the focus to', async () => {
    const { field } = show();
    const { element } = field('Key');
    element.select();
    await flushPromises();
    expect([element.selectionStart, element.selectionEnd]).toEqual([5, 5]);
    // Later the user may select all of it.
    element.blur();
    element.focus();
    element.select();
    await flushPromises();
    expect([element.selectionStart, element.selectionEnd]).toEqual([0, 5]);
  });

  it('begins as an exact copy of a key, with its name selected, and keeps nothing of a copy that was left alone', async () => {
    const { wrapper, field, value, submit, typed } = show();
    const copied = { key: bytes('/app/ada'), value: Uint8Array.of(0x61, 0xff) };
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, copied });
    await flushPromises();
    expect(typed()).toEqual(['/app/ada', '61 ff', '']);
    const { element } = field('Key');
    expect(element.value.slice(element.selectionStart ?? 0, element.selectionEnd ?? 0)).toBe('ada');

    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, copied: { ...copied, value: bytes('{"a":1}') } });
    await flushPromises();
    expect(value().element.value).toBe('{"a":1}');
    expect(wrapper.text()).not.toContain('What you typed earlier');
    await field('Key').setValue('/app/alan');
    await submit();
    expect(put).toHaveBeenCalledExactlyOnceWith(
      expect.objectContaining({ key: bytes('/app/alan'), value: bytes('{"a":1}') }),
      anySender,
    );
  });

  it.each([
    [null, 'v2'],
    ['mine', 'mine'],
  ])('a kept copy whose value was edited to %s has “%s” after its original changed', async (edit, shown) => {
    const { wrapper, field, value, typed } = show();
    const key = bytes('/app/ada');
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, copied: { key, value: bytes('v1') } });
    await flushPromises();
    await field('Key').setValue('/app/alan');
    if (edit) await value().setValue(edit);
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, copied: { key, value: bytes('v2') } });
    await flushPromises();
    expect(typed()).toEqual(['/app/alan', shown, '']);
  });

  it('a copy hides its secrets until they are asked for, and is saved whole', async () => {
    fakeEngine.values.decode.mockResolvedValue({ ...undecoded, masked: 'token: ••••••••' });
    const { wrapper, value, button, submit } = show();
    const copied = { key: bytes('/app/ada'), value: bytes('token: hunter2') };
    await wrapper.setProps({ open: false });
    await wrapper.setProps({ open: true, copied });
    expect(value().element.value).toBe('');
    await flushPromises();
    expect(value().element.value).toBe('token: ••••••••');
    await button('Show secrets')?.trigger('click');
    expect(value().element.value).toBe('token: hunter2');
    await button('Hide secrets')?.trigger('click');
    await submit();
    expect(put).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ value: copied.value }), anySender);
  });

  it('keeps separate input for each connection', async () => {
    await show().field('Key').setValue('/app/here');
    const other = mount(CreateKey, {
      props: { open: true, connection: { kind: 'local', cluster: 'c2' }, prefix: bytes('/b/') },
      global: { stubs: { UiDialog: plainDialog, UiCodeEditor: plainEditor } },
    });
    expect(other.get<HTMLInputElement>('input').element.value).toBe('/b/');
  });
});
