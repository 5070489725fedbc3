import { flushPromises } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import { useOpenKey } from '../pane/open-key';

const connection = { kind: 'local', cluster: 'c' } as const;
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({
  useConnection: () => ({ ref: connection, connections: [], isRemoved: () => false }),
}));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));
fakeLive(fakeEngine.keys.changes);
withoutFormats();

it('"Create it again…" shows no secret that the pane hid, and saves the whole value', async () => {
  setActivePinia(createPinia());
  const [key, value] = [Uint8Array.of(0x6b), new TextEncoder().encode('token: hunter2')];
  const current = { key, value, createRevision: '2', modRevision: '2', version: '1', lease: null };
  const masked = 'token: ••••••••';
  fakeEngine.keys.get.mockResolvedValue({ current, revision: '2', masked });
  fakeEngine.values.decode.mockResolvedValue({ ...undecoded, masked });
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const open = scope.run(() => useOpenKey(connection, key));
  await flushPromises();
  expect(open?.view.shown.value.text).toBe(masked);

  fakeEngine.keys.get.mockResolvedValue({ current: null, revision: '3' });
  await open?.reload();
  open?.restore();
  expect(open?.view.shown.value.text).toBe('••••••••');
  expect(open?.draft.value?.bytes).toEqual(value);
  open?.view.toggleSecrets();
  expect(open?.view.shown.value.text).toBe('token: hunter2');
});

it('an edit of a value without secrets does not reveal a secret that somebody adds', async () => {
  setActivePinia(createPinia());
  const [key, bytes] = [Uint8Array.of(0x6c), (text: string) => new TextEncoder().encode(text)];
  const current = {
    key,
    value: bytes('a: 1'),
    createRevision: '2',
    modRevision: '2',
    version: '1',
    lease: null,
  };
  fakeEngine.keys.get.mockResolvedValue({ current, revision: '2' });
  fakeEngine.values.decode.mockResolvedValue(undecoded);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const open = scope.run(() => useOpenKey(connection, key));
  await flushPromises();
  open?.type('a: 2');
  expect(open?.draft.value?.text).toBe('a: 2');
  open?.discard();

  const masked = 'token: ••••••••';
  const theirs = { ...current, value: bytes('token: hunter2'), modRevision: '3', version: '2' };
  fakeEngine.keys.get.mockResolvedValue({ current: theirs, revision: '3', masked });
  fakeEngine.values.decode.mockResolvedValue({ ...undecoded, masked });
  await open?.reload();
  await flushPromises();
  expect(open?.view.shown.value.text).toBe(masked);
});
