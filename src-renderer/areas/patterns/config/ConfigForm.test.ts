import * as patternText from '@shared/escaped-text';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { nextTick, shallowRef } from 'vue';
import { runCommand } from '../../../actions/commands';
import UiConfirm from '../../../ui/overlays/UiConfirm.vue';
import { sampleEntry, sampleSite } from '../site/site.fixture';
import ConfigForm from './ConfigForm.vue';
import { useConfigEditor } from './editor';
import SettingRow from './SettingRow.vue';

vi.mock('../../../rpc/engine', () => ({ engine: {} }));
vi.mock('../../../connection/current', () => ({ useConnection: () => ({ isRemoved: () => false }) }));

enableAutoUnmount(afterEach);

const LONG = 'x'.repeat(50_000);

/** A setting as the engine sends it. */
function entryOf([name, value]: [string, string]) {
  const masked = value.replaceAll('hunter2', '••••••••');
  return sampleEntry({ name, value, ...(masked !== value && { masked }) });
}

function formOf(values: Readonly<Record<string, string>>) {
  setActivePinia(createPinia());
  const state = sampleSite(Object.entries(values).map(entryOf));
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state);
  return { editor, form: mount(ConfigForm, { attachTo: document.body, props: { editor, apps: ['app-1'] } }) };
}
const schemaOf = (properties: object) => ({ $schema: JSON.stringify({ properties }) });
const many = <T>(count: number, each: T) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`k${index}`, each]));

it.each([
  ['name', { [LONG]: '1' }],
  ['description', schemaOf({ a: { description: LONG } })],
  ['choice', { a: LONG.slice(0, 9000), ...schemaOf({ a: { enum: [LONG, 'b'] } }) }],
  ['list of apps in a trial', { $canary: JSON.stringify({ apps: [LONG], edits: [] }) }],
])('only the start of a long %s is drawn', (_what, values) => {
  expect(formOf(values).form.text().length).toBeLessThan(2000);
});

it.each([
  ['long values that are slow to lay out', many(5, 'a\u0628'.repeat(9000)), 1],
  ['values of many lines', many(5, '\n'.repeat(4999)), 4],
  ['values of many tabs', many(5, 'a\t'.repeat(4999)), 4],
  ['many choices', schemaOf(many(7, { enum: Array.from({ length: 100 }, (_, index) => index) })), 5],
])('of settings with %s the first are shown, and the filter finds the rest', (_what, values, rows) => {
  const { form } = formOf(values);
  expect(form.findAll('li')).toHaveLength(rows);
  expect(form.text()).toContain('more. Filter to find them.');
});

it.each(['\u0001', '\u202e', '\u200b'])(
  'a value with the hidden character number %# gets no field',
  (hidden) => {
    const { form } = formOf({ a: `a${hidden}b`, b: 'a\tb' });
    expect(form.findAll('li').map((row) => row.find('textarea').exists())).toEqual([false, true]);
  },
);

it('a long value that is taken from elsewhere stays whole, and out of its field', async () => {
  const { form, editor } = formOf({ a: 'b' });
  editor.set('a', LONG);
  await nextTick();
  expect(form.get<HTMLTextAreaElement>('li textarea').element.value).toHaveLength(0);
  expect(editor.draftOf('a')?.value).toBe(LONG);
});

it('long values in ASCII are all shown', () => {
  expect(formOf(many(5, 'ab'.repeat(9000))).form.findAll('li')).toHaveLength(5);
});

const DSN = 'postgres://app:hunter2@db/shop';

it('a password is hidden in the form and in a trial until the user asks for it', async () => {
  const edits = [{ name: 'dsn', value: `${DSN}2`, modRevision: '2' }];
  const { form, editor } = formOf({ dsn: DSN, $canary: JSON.stringify({ apps: ['app-1'], edits }) });
  expect(form.text()).toContain('dsn: postgres://app:••••••••@db/shop2');
  expect(form.html()).not.toContain('hunter2');
  expect(form.find('li textarea').exists()).toBe(false);
  editor.toggleSecrets();
  await nextTick();
  expect(form.get<HTMLTextAreaElement>('li textarea').element.value).toBe(DSN);
});

it('a field stays while a password is typed into it, but one that is taken from elsewhere is hidden', async () => {
  const { form, editor } = formOf({ taken: '', typed: '' });
  editor.noteSecret(DSN, 'masked');
  editor.set('taken', DSN);
  await form.get('li:last-child textarea').setValue(DSN);
  expect(form.findAll('li').map((row) => row.find('textarea').exists())).toEqual([false, true]);
  expect(editor.drafts.map(({ value }) => value)).toEqual([DSN, DSN]);
});

it('a value is decoded once, however often it is shown', () => {
  const decode = vi.spyOn(patternText, 'plainOf');
  onTestFinished(() => decode.mockRestore());
  for (const other of ['1', '2']) formOf({ lines: 'one\\x0atwo', other });
  expect(decode.mock.calls.filter(([value]) => value.startsWith('one'))).toHaveLength(1);
});

it('an edit from before a restore does not blame somebody else', async () => {
  setActivePinia(createPinia());
  const state = shallowRef(sampleSite([sampleEntry({ name: 'a', value: '1' })]));
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state.value);
  const form = mount(ConfigForm, { props: { editor, apps: [] } });
  editor.set('a', '2');
  state.value = { ...state.value, clusterId: 'other' };
  await nextTick();
  expect(form.text()).toContain('The cluster was restored or replaced meanwhile. The value is now: 1');
});

it('an edit of a leased key that is gone says that the key comes back without a lease', () => {
  setActivePinia(createPinia());
  const state = shallowRef(
    sampleSite([sampleEntry({ name: 'a', lease: '1f' }), sampleEntry({ name: 'b', lease: null })]),
  );
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state.value);
  for (const name of ['a', 'b']) editor.set(name, 'mine');
  state.value = sampleSite([]);
  const rows = mount(ConfigForm, { props: { editor, apps: [] } }).findAll('li');
  expect(rows.map((row) => row.text().includes('It had a lease'))).toEqual([true, false]);
});

it('a conflict shows where a long value changed, and a new lease', () => {
  setActivePinia(createPinia());
  const value = 'broker:9092,'.repeat(10);
  const state = shallowRef(sampleSite([sampleEntry({ name: 'a', value, lease: null })]));
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state.value);
  editor.set('a', 'mine');
  state.value = sampleSite([
    sampleEntry({ name: 'a', value: `${value}added`, lease: '1f', modRevision: '99' }),
  ]);
  expect(mount(SettingRow, { props: { editor, name: 'a' } }).text()).toMatch(/,added It has a new lease/);
});

it('a setting keeps its field, and so its undo history, when it gets line breaks', async () => {
  const { form, editor } = formOf({ a: 'old' });
  const field = form.get('li textarea');
  await field.setValue('one\ntwo');
  expect(editor.shown('a')).toBe(patternText.escapedOf('one\ntwo'));
  expect(form.get('li textarea').element).toBe(field.element);
});

it('an edit with an invisible character says so before it is saved', async () => {
  const { form } = formOf({ a: 'old' });
  await form.get('li textarea').setValue('ad\u200bmin');
  expect(form.text()).toContain('has invisible characters');
});

it('names that differ only in a blank look different', () => {
  const { form } = formOf({ port: '1', 'port ': '2' });
  expect(form.findAll('li').map((row) => row.find('.blank').exists())).toEqual([false, true]);
});

it.each(['true', 'a\r\nb'])('an edit keeps its field when another client writes %j', async (value) => {
  setActivePinia(createPinia());
  const state = shallowRef(sampleSite([sampleEntry({ name: 'a', value: '1' })]));
  const editor = useConfigEditor({ kind: 'remote', id: 'r' }, 'config/', () => state.value);
  const row = mount(SettingRow, { props: { editor, name: 'a' } });
  await row.get('textarea').setValue('12');
  state.value = sampleSite([
    sampleEntry({ name: 'a', value: patternText.escapedOf(value), modRevision: '3' }),
  ]);
  await nextTick();
  expect(row.get('textarea').element.value).toBe('12');
});

it('a new setting gets the focus, and the keyboard saves it', async () => {
  const { form, editor } = formOf({ a: '1', c: '3' });
  const send = vi.spyOn(editor, 'send').mockImplementation(() => new Promise(() => undefined));
  await form.get('form:not(#settings) input').setValue('b');
  await form.get('form:not(#settings)').trigger('submit');
  await flushPromises();
  expect(document.activeElement).toBe(form.get('li:nth-child(2) textarea').element);
  runCommand('patterns.save');
  expect(send).toHaveBeenCalledExactlyOnceWith([expect.objectContaining({ name: 'b' })], undefined);
});

it('asks before it saves broken JSON', async () => {
  const { form, editor } = formOf({ a: '{"b":1}' });
  const send = vi.spyOn(editor, 'send').mockImplementation(() => new Promise(() => undefined));
  editor.set('a', '{"b":');
  await form.get('#settings').trigger('submit');
  expect(send).not.toHaveBeenCalled();
  form.getComponent(UiConfirm).vm.$emit('confirm');
  expect(send).toHaveBeenCalledOnce();
});
