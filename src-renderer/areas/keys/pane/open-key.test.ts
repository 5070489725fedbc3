import type { KeyChange } from '@shared/contract/keys';
import { MAX_UNASKED } from '@shared/contract/values';
import { flushPromises } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { type EffectScope, effectScope } from 'vue';
import type { useConnection } from '../../../connection/current';
import type { StorePart } from '../../../connection/store-part.fixture';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { toasts } from '../../../ui/overlays/toast';
import { typed } from '../drafts/drafts';
import { useKeys } from '../view/store';
import { useBeforeSave } from './before-save';
import { type OpenKey, type SaveOutcome, useOpenKey } from './open-key';

const connection = { kind: 'local', cluster: 'c' } as const;
const shown: StorePart<typeof useConnection, 'ref' | 'connections' | 'isRemoved'> = {
  ref: connection,
  connections: [],
  isRemoved: () => false,
};
const bytes = (text: string) => new TextEncoder().encode(text);
const calls = fakeEngine.keys;
const changes = fakeLive(calls.changes);
withoutFormats();
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({ useConnection: () => shown }));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));

const now = {
  key: bytes('k'),
  value: bytes('old'),
  createRevision: '2',
  modRevision: '2',
  version: '1',
  lease: null,
};

beforeEach(() => {
  setActivePinia(createPinia());
  calls.get.mockResolvedValue({ current: now, revision: '2' });
  calls.put.mockResolvedValue({ kind: 'saved', revision: '3' });
  calls.isAt.mockResolvedValue(true);
});

const scopes: EffectScope[] = [];
afterEach(() => scopes.splice(0).forEach((scope) => scope.stop()));

/** The key, open and read, with its changes followed. */
async function opened() {
  const scope = effectScope();
  scopes.push(scope);
  const open = scope.run(() => useOpenKey(connection, now.key));
  if (!open) throw new Error('not open');
  await flushPromises();
  changes.send(null);
  await flushPromises();
  return open;
}
async function hears(change: KeyChange): Promise<void> {
  changes.send(change);
  await flushPromises();
}
/** Saves `text`; `meanwhile` happens before the answer is there, and fails the save if it fails. */
async function saves(open: OpenKey, text: string, meanwhile: () => Promise<void>): Promise<SaveOutcome> {
  calls.put.mockImplementation(async () => {
    await meanwhile();
    return { kind: 'saved', revision: '3' };
  });
  open.type(text);
  const outcome = await open.save();
  await flushPromises();
  return outcome;
}

/** For each read so far, whether the user requested it. */
const asked = () => calls.get.mock.calls.map(([input]) => !input.unasked);
/** The mod revisions that were only compared with the cluster's. */
const compared = () => calls.isAt.mock.calls.map(([input]) => input.modRevision);

it('a read counts as asked for when the user opens or reloads a key, and as automatic otherwise', async () => {
  const open = await opened();
  expect(asked()).toEqual([true]);
  await hears({ kind: 'put', revision: '9' });
  expect(asked()).toEqual([true, false]);
  await open.reload();
  expect(asked()).toEqual([true, false, true]);
});

it('discarding an edit takes back its save while that waits for a leader', async () => {
  const open = await opened();
  calls.put.mockImplementation(
    (_input, options) =>
      new Promise((_, reject) => {
        options?.signal?.addEventListener('abort', () => reject(new Error('aborted')));
      }),
  );
  open.type('new');
  const outcome = open.save();
  await flushPromises();
  expect(open.saving.value).toBe(true);
  open.discard();
  expect(await outcome).toBe('nothing');
  expect([open.saving.value, open.saveError.value, open.view.shown.value.text]).toEqual([false, null, 'old']);
});

it('a key that opens is read once, and again only if it changed before its changes were followed', async () => {
  await opened();
  expect([asked(), compared()]).toEqual([[true], ['2']]);
  calls.isAt.mockResolvedValue(false);
  await opened();
  expect([asked(), compared()]).toEqual([
    [true, true, false],
    ['2', '2'],
  ]);
});

it('a save does not read back what it wrote, whether its change is reported before its answer or after', async () => {
  const open = await opened();
  expect(await saves(open, 'new', () => hears({ kind: 'put', revision: '3' }))).toBe('saved');
  expect(compared()).toEqual(['2']);
  await hears({ kind: 'put', revision: '3' });
  calls.isAt.mockClear();
  expect(await saves(open, 'newer', () => Promise.resolve())).toBe('saved');
  expect([asked(), compared()]).toEqual([[true], ['3']]);
  expect(open.state.value).toMatchObject({ kind: 'there', now: { value: bytes('newer'), version: '3' } });
});

it('a change by somebody else during a save is read after it, and so is one that a failed save heard of', async () => {
  const open = await opened();
  const theirs = { ...now, value: bytes('theirs'), modRevision: '4' };
  calls.get.mockResolvedValue({ current: theirs, revision: '4' });
  await saves(open, 'mine', () => hears({ kind: 'put', revision: '4' }));
  expect(open.state.value).toMatchObject({ now: { value: bytes('theirs') } });
  expect(asked()).toEqual([true, false]);

  const failed = await saves(open, 'mine again', async () => {
    await hears({ kind: 'unknown', revision: '5', serial: 1 });
    expect(asked()).toEqual([true, false]);
    throw new Error('outcome unknown');
  });
  expect(failed).toBe('failed');
  expect(asked()).toEqual([true, false, false]);
});

it('a save that ends after the window went to another connection leaves the edit of the same key there alone', async () => {
  const open = await opened();
  const keys = useKeys();
  const elsewhere = { kind: 'local', cluster: 'other' } as const;
  const theirs = typed(now.key, now, 'text', 'edited elsewhere');
  const outcome = await saves(open, 'new', () => {
    shown.ref = elsewhere;
    keys.keepDraft(elsewhere, now.key, theirs);
    return Promise.resolve();
  });
  shown.ref = connection;
  expect(outcome).toBe('saved');
  expect(keys.draftOf(elsewhere, now.key)).toBe(theirs);
  expect(keys.draftOf(connection, now.key)).toBeNull();
});

it('an edit that is discarded during its check is not saved, even if a new one has begun', async () => {
  const open = await opened();
  open.type('discarded');
  const cleared = useBeforeSave(open).cleared();
  open.discard();
  open.type('new');
  expect(await cleared).toBeNull();
});

it('a save is a conflict when, after a restore, the same revisions stand for another value', async () => {
  const open = await opened();
  open.type('mine');
  const theirs = { ...now, value: bytes('theirs') };
  calls.get.mockResolvedValue({ current: theirs, revision: '2' });
  await open.reload();
  expect([await open.save(), await open.saveOver(now)]).toEqual(['conflict', 'conflict']);
  expect(calls.put).not.toHaveBeenCalled();
  expect(await open.saveOver(theirs)).toBe('saved');
});

it('the old value that is typed back during a save stays as an edit of the saved one', async () => {
  const open = await opened();
  await saves(open, 'bad', () => {
    open.type('old');
    return open.reload();
  });
  expect(open.draft.value).toMatchObject({ text: 'old', base: { value: bytes('bad'), modRevision: '3' } });
});

it('the old value stays as an edit until the key can be read', async () => {
  (await opened()).type('bad');
  calls.get.mockRejectedValue(new Error('no leader'));
  const open = await opened();
  open.type('old');
  expect(open.draft.value?.text).toBe('old');
  calls.get.mockResolvedValue({ current: now, revision: '2' });
  await open.reload();
  expect(open.draft.value).toBeNull();
});

it('an edit ends with a notice when the key gets the same value', async () => {
  const open = await opened();
  open.type('new');
  calls.get.mockResolvedValue({ current: { ...now, value: bytes('new'), modRevision: '9' }, revision: '9' });
  await hears({ kind: 'put', revision: '9' });
  expect(useKeys().draftOf(connection, now.key)).toBeNull();
  expect(toasts.value.at(-1)?.title).toBe(
    'k now has the value of your edit, so there is nothing left to save.',
  );
});

it('a large value that keeps changing is not read again before it is drawn', async () => {
  await opened();
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame', 'cancelAnimationFrame'],
  });
  onTestFinished(() => void vi.useRealTimers());
  calls.get
    .mockClear()
    .mockResolvedValue({ current: { ...now, value: bytes('a'.repeat(9000)) }, revision: '2' });
  for (const revision of ['7', '8', '9']) await hears({ kind: 'put', revision });
  expect(calls.get).toHaveBeenCalledTimes(1);
  await vi.runAllTimersAsync();
  expect(calls.get).toHaveBeenCalledTimes(2);
});

it('an edit that grows past the limit for decoded values stays decoded after its save', async () => {
  const { decode, encode, obstacle } = fakeEngine.values;
  calls.get.mockResolvedValue({ current: { ...now, value: Uint8Array.of(0xff) }, revision: '2' });
  decode.mockResolvedValue({ ...undecoded, steps: ['gzip'], content: bytes('old') });
  encode.mockResolvedValue({ value: Uint8Array.of(0xfe) });
  obstacle.mockResolvedValue(null);
  await saves(await opened(), 'a'.repeat(MAX_UNASKED + 1), () => Promise.resolve());
  expect(decode.mock.lastCall?.[0]).toMatchObject({ value: Uint8Array.of(0xfe), anySize: true });
});

it.each([
  [undecoded, 0],
  [null, 1],
])('a text is sent back only when its ticket is no longer known', async (answer, sent) => {
  const { decode, decodeSent } = fakeEngine.values;
  calls.get.mockResolvedValue({ current: now, revision: '2', ticket: 't' });
  decodeSent.mockResolvedValue(answer);
  const open = await opened();
  expect(open.view.now.value?.choices).toEqual(undecoded.choices);
  expect(decode).toHaveBeenCalledTimes(sent);
});

it.each([
  ['the rest', () => Promise.resolve({ value: now.value }), { kind: 'there', now }],
  ['a lost ticket', () => Promise.resolve(null), { kind: 'there', now }],
  ['a failure', () => Promise.reject(new Error('lost')), { kind: 'unread' }],
])('the start of a large value is never taken for the value, and ends with %s', async (_, answer, state) => {
  const deferred = { start: { content: bytes('o'), language: null }, size: 3, ticket: 't' };
  calls.get.mockResolvedValueOnce({ current: { ...now, value: bytes('') }, revision: '2', deferred });
  let arrive = (): void => undefined;
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  fakeEngine.values.whole.mockImplementation(() => arrived.then(answer));
  const scope = effectScope();
  scopes.push(scope);
  const open = scope.run(() => useOpenKey(connection, now.key));
  await flushPromises();
  expect(open?.arriving.value?.start).toEqual(deferred.start);
  expect([open?.state.value.kind, open?.view.now.value]).toEqual(['unread', null]);
  arrive();
  await expect.poll(() => open?.arriving.value).toBeNull();
  expect(open?.state.value).toEqual(state);
});

it('an edit of a key that a recovery has lost is saved to the cluster that lacks it', async () => {
  calls.get.mockResolvedValue({ current: { ...now, clusterId: 'a' }, revision: '2' });
  const open = await opened();
  open.type('mine');
  for (const clusterId of ['b', 'c']) {
    calls.get.mockResolvedValue({ current: null, revision: '1000000002', clusterId });
    await open.reload();
    expect(open.state.value).toMatchObject({ kind: 'absent', clusterId });
  }
  await open.save();
  expect(calls.put.mock.lastCall?.[0].guard).toEqual({ kind: 'absent', clusterId: 'c' });
});

it.each([
  ['Saved k', () => Promise.resolve({ kind: 'saved', revision: '5' } as const)],
  ['Saving k ended with an error', () => Promise.reject(new Error('gone'))],
  [
    'Your change to k was not made',
    () => Promise.resolve({ kind: 'conflict', current: { ...now, modRevision: '5' } } as const),
  ],
])('a save that ends after the user has left the key says: %s', async (title, answer) => {
  const open = await opened();
  calls.put.mockImplementation(answer);
  open.type('mine');
  const saving = open.save();
  scopes.pop()?.stop();
  await saving;
  expect(toasts.value.at(-1)?.title).toBe(title);
});

it('a key that is opened again while its save waits cannot be saved twice', async () => {
  const first = await opened();
  calls.put.mockReturnValue(new Promise(() => undefined));
  first.type('mine');
  void first.save();
  scopes.pop()?.stop();
  const second = await opened();
  expect(second.saving.value).toBe(true);
  expect(await second.save()).toBe('nothing');
});

it.each(['before', 'after'])('a reopened key says why its save failed %s it was left', async (when) => {
  const unknown = { code: 'OUTCOME_UNKNOWN', data: { endpoint: 'a', action: 'Txn', because: [] } };
  const first = await opened();
  calls.put.mockRejectedValue(unknown);
  first.type('mine');
  const outcome = first.save();
  if (when === 'before') await outcome;
  scopes.pop()?.stop();
  await outcome;
  const second = await opened();
  expect(second.saveError.value).toBe(unknown);
  second.type('mine, too');
  scopes.pop()?.stop();
  expect((await opened()).saveError.value).toBeNull();
});

it('stops saying that the password is wrong once a read works, and keeps the edit', async () => {
  const open = await opened();
  calls.put.mockRejectedValue({ code: 'AUTH_FAILED', data: { endpoint: 'a', user: 'al' } });
  open.type('new');
  await open.save();
  expect(open.saveError.value).not.toBeNull();
  await hears({ kind: 'unknown', revision: '2', serial: 1 });
  expect(open.saveError.value).toBeNull();
  expect(open.draft.value?.text).toBe('new');
});

it('a read that a save has overtaken does not bring back the old value', async () => {
  const open = await opened();
  let answer = (): void => undefined;
  calls.get.mockReturnValue(
    new Promise((resolve) => (answer = () => resolve({ current: now, revision: '2' }))),
  );
  void open.reload();
  await saves(open, 'new', () => hears({ kind: 'put', revision: '3' }));
  answer();
  await flushPromises();
  expect([open.view.shown.value.text, compared().at(-1)]).toEqual(['new', '3']);
});

it('stops saying that a save may have failed once its value has arrived', async () => {
  const open = await opened();
  calls.put.mockRejectedValue({
    code: 'OUTCOME_UNKNOWN',
    data: { endpoint: 'a', action: 'Txn', because: [] },
  });
  open.type('new');
  await open.save();
  await flushPromises();
  expect(open.saveError.value).not.toBeNull();
  calls.get.mockResolvedValue({ current: { ...now, value: bytes('new'), modRevision: '3' }, revision: '3' });
  await hears({ kind: 'put', revision: '3' });
  expect([open.draft.value, open.saveError.value]).toEqual([null, null]);
});

it('reads a small value again when the watch has resumed, but not a large one', async () => {
  const open = await opened();
  const large = { ...now, value: bytes('x'.repeat(20_000)) };
  calls.get.mockResolvedValue({ current: large, revision: '2' });
  await hears({ kind: 'resumed', revision: '2', serial: 1 });
  expect(open.state.value).toEqual({ kind: 'there', now: large });
  calls.get.mockClear();
  calls.isAt.mockClear();
  await hears({ kind: 'resumed', revision: '2', serial: 2 });
  await vi.waitFor(() => expect(calls.isAt).toHaveBeenCalled());
  expect(calls.get).not.toHaveBeenCalled();
});
