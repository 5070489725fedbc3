import { EditorView } from '@codemirror/view';
import { enableAutoUnmount, flushPromises, mount, type VueWrapper } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { answerAlways, fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import type { copyText } from '../../../ui/clipboard';
import { copyDecoded } from '../../../values/copy';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import CreateKey from '../CreateKey.vue';
import KeyPane from './KeyPane.vue';

const connection = { kind: 'local', cluster: 'c' } as const;
const clipboard = vi.hoisted(() => vi.fn<typeof copyText>());
vi.mock('../../../ui/clipboard', () => ({ copyText: clipboard }));
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({
  useConnection: () => ({
    ref: connection,
    connections: [],
    readOnly: false,
    cluster: null,
    isRemoved: () => false,
  }),
}));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));
vi.mock('../../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));

const bytes = (text: string) => new TextEncoder().encode(text);
const calls = fakeEngine.keys;
const key = bytes('config');
const [latin1, gzip] = [Uint8Array.of(0x5a, 0xfc, 0x72), Uint8Array.of(0x1f, 0x8b, 8)];
const json = '{\n"a":1}';
const stubs = { KeyMenu: true, UiDialog: { props: ['open'], template: '<div v-if="open"><slot /></div>' } };

withoutFormats();
answerAlways(fakeEngine.values.obstacle, () => Promise.resolve(null));
answerAlways(fakeEngine.values.decode, ({ value }) =>
  Promise.resolve(value[0] === 0x1f ? { ...undecoded, steps: ['gzip'], content: bytes(json) } : undecoded),
);
fakeLive(calls.changes);
fakeLive(calls.status);
enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  clipboard.mockResolvedValue(true);
  calls.isAt.mockResolvedValue(true);
  calls.put.mockResolvedValue({ kind: 'saved', revision: '3' });
});

function paneOf(value: Uint8Array) {
  const current = { key, value, createRevision: '2', modRevision: '2', version: '1', lease: null };
  calls.get.mockResolvedValue({ current, revision: '2' });
  return mount(KeyPane, { props: { connection, path: key }, global: { stubs }, attachTo: document.body });
}

/** Pastes over the text from `anchor` to its end. */
async function paste(wrapper: VueWrapper, text = clipboard.mock.lastCall?.[0], anchor = 0): Promise<void> {
  await vi.waitUntil(() => wrapper.find('.cm-content').exists(), 20_000);
  const view = EditorView.findFromDOM(wrapper.get<HTMLElement>('.cm-editor').element);
  view?.dispatch({ selection: { anchor, head: view.state.doc.length } });
  await wrapper.get('.cm-content').trigger('paste', { clipboardData: { getData: () => text } });
  await flushPromises();
}

async function saved(wrapper: VueWrapper): Promise<Uint8Array | undefined> {
  await wrapper
    .findAll('button')
    .find((each) => each.text() === 'Save')
    ?.trigger('click');
  await vi.waitUntil(() => calls.put.mock.lastCall);
  return calls.put.mock.lastCall?.[0].value;
}

it.each([
  ['a binary value', latin1, '5a fc 72'],
  ['a compressed value', gzip, json],
  ['a value whose lines the clipboard ends with CRLF', gzip, json.replace('\n', '\r\n')],
])('%s that is pasted over a text is saved as it was stored', async (_, value, text) => {
  await copyDecoded(connection, key, value);
  const wrapper = paneOf(bytes('oops'));
  await paste(wrapper, text);
  expect(await saved(wrapper)).toEqual(value);
});

it('so is a compressed value that was copied in its pane', async () => {
  const from = paneOf(gzip);
  await vi.waitUntil(() => from.find('[aria-label="Copy value"]').exists());
  await from.get('[aria-label="Copy value"]').trigger('click');
  from.unmount();
  const wrapper = paneOf(bytes('oops'));
  await paste(wrapper);
  expect(await saved(wrapper)).toEqual(gzip);
});

it.each([
  ['over a part of the value', '5a fc 72', 1, 'o5a fc 72'],
  ['of another text', '5a fc', 0, '5a fc'],
])('a paste %s is text', async (_, text, anchor, result) => {
  await copyDecoded(connection, key, latin1);
  const wrapper = paneOf(bytes('oops'));
  await paste(wrapper, text, anchor);
  expect(await saved(wrapper)).toEqual(bytes(result));
});

it('a new key gets the bytes that were copied', async () => {
  await copyDecoded(connection, key, latin1);
  const wrapper = mount(CreateKey, {
    props: { open: true, connection, prefix: bytes('/app/') },
    global: { stubs },
    attachTo: document.body,
  });
  await wrapper.get('input').setValue('/app/city');
  await paste(wrapper);
  await wrapper.get('form').trigger('submit');
  await expect.poll(() => calls.put.mock.lastCall?.[0].value).toEqual(latin1);
});
