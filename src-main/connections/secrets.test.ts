import { createPrivateKey } from 'node:crypto';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CLIENT_KEY_PASSPHRASE } from '@shared/contract/connection-secrets';
import { routeSecretNames } from '@shared/contract/route-secrets';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { draftOf, noTls, usualSettings } from '../../test/support/connection-draft';
import { TestCa } from '../../test/support/etcd/certificates';
import { silentLog } from '../base/log';
import { RemoteConnections } from './remotes';

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorate-secrets-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Its store encrypts to hex, so that a test can see what went through it. */
function open(): RemoteConnections {
  const store = {
    encrypt: (text: string) => Promise.resolve(Buffer.from(text).toString('hex')),
    decrypt: (sealed: string) => Promise.resolve(Buffer.from(sealed, 'hex').toString()),
  };
  const remotes = new RemoteConnections({
    dataFolder: folder,
    secrets: () => Promise.resolve(store),
    intervalMs: () => 1000,
    etcdctl: () => Promise.resolve(null),
    log: silentLog,
  });
  onTestFinished(() => remotes.dispose());
  return remotes;
}

const onDisk = () => readFileSync(join(folder, 'connections.json'), 'utf8');
const route = { kind: 'socks5', host: '127.0.0.1', port: 1, user: 'ann' } as const;
const [proxyPassword = ''] = routeSecretNames(route);
const alice = draftOf(['http://127.0.0.1:1'], { user: 'alice', password: 'wonder:land' });
const proxied = { ...alice, route, secrets: { [proxyPassword]: 'open sesame', unused: 'dropped' } };

it('a connection of the second format stays direct and writable, and keeps its password', async () => {
  copyFileSync(join(__dirname, 'samples', 'connections-v2.json'), join(folder, 'connections.json'));
  await open().save(null, alice);
  expect(JSON.parse(onDisk())).toMatchObject({ version: 4 });
  const remotes = open();
  const [old] = remotes.state.value.connections;
  expect(old).toMatchObject({ ...usualSettings, name: 'Production', roundTripMs: 5000, hasPassword: true });
  expect((await remotes.spec(old?.id ?? '')).user).toEqual({ name: 'alice', password: 'wonder:land' });
});

it('the secret of a route is sealed, and neither a window nor a helper gets it', async () => {
  const id = await open().save(null, proxied);
  const remotes = open();
  expect(remotes.state.value.connections).toMatchObject([{ savedSecrets: [proxyPassword] }]);
  const shown = JSON.stringify([remotes.state.value, await remotes.spec(id)]) + onDisk();
  expect(shown).not.toMatch(/sesame|dropped|unused/);
});

it.each([
  ['omitted', { secrets: {} }, [proxyPassword]],
  ['emptied', { secrets: { [proxyPassword]: '' } }, []],
  ['meant for another host', { secrets: {}, route: { ...route, port: 2 } }, []],
])('a saved secret that is %s', async (_, change, savedSecrets) => {
  const remotes = open();
  await remotes.save(await remotes.save(null, proxied), { ...proxied, ...change });
  for (const { state } of [remotes, open()])
    expect(state.value.connections).toMatchObject([{ savedSecrets }]);
});

it.each([
  ['another endpoint', { endpoints: ['http://127.0.0.1:1', 'http://127.0.0.1:2'] }, 'http://127.0.0.1:2'],
  ['the same address behind a route', { route }, 'http://127.0.0.1:1'],
  ['a server that is not verified', { tls: { ...noTls, skipVerify: true } }, 'http://127.0.0.1:1'],
])('a saved password goes to %s only when the user has agreed', async (_, change, host) => {
  const remotes = open();
  const id = await remotes.save(null, alice);
  const changed = { ...alice, ...change, password: null };
  const withheld = { code: 'SECRET_WITHHELD', data: { hosts: [host] } };
  expect(() => remotes.trialOf(id, changed)).toThrow(expect.objectContaining(withheld));
  await expect(remotes.save(id, changed)).rejects.toMatchObject(withheld);
  await remotes.save(id, { ...changed, sendSavedPassword: true });
  expect((await remotes.spec(id)).user?.password).toBe('wonder:land');
});

it('another namespace makes another connection, in the same place and with the same secrets', async () => {
  const remotes = open();
  const id = await remotes.save(null, proxied);
  const last = await remotes.save(null, draftOf(alice.endpoints));
  const client = remotes.client(id);
  const next = await remotes.save(id, { ...proxied, namespace: '/app/', password: null, secrets: {} });
  expect([remotes.has(id), client.disposed]).toEqual([false, true]);
  expect(remotes.client(next).namespace).toEqual(new TextEncoder().encode('/app/'));
  const kept = [{ id: next, hasPassword: true, savedSecrets: [proxyPassword] }, { id: last }];
  for (const { state } of [remotes, open()]) expect(state.value.connections).toMatchObject(kept);
});

it('an unsaved copy has the access and the namespace of its model, and never its password', async () => {
  const remotes = open();
  const id = await remotes.save(null, { ...proxied, access: 'read-only', namespace: '/app/' });
  const copy = remotes.open({ endpoints: alice.endpoints, tls: null, user: null, route }, id);
  expect(remotes.originOf(copy.id)).toBe(id);
  expect(await remotes.spec(copy.id)).toMatchObject({ access: 'read-only', namespace: '/app/', user: null });
  expect(Object.keys(remotes.recordOf(copy.id)?.secrets ?? {})).toEqual([proxyPassword]);
});

it.each(['pkcs8', 'sec1'] as const)('an encrypted %s key needs its passphrase', async (type) => {
  const files = await (await TestCa.create(folder)).issue('client', { name: 'ann' });
  const encryption = { format: 'pem', type, cipher: 'aes-256-cbc', passphrase: 'right' } as const;
  writeFileSync(files.key, createPrivateKey(readFileSync(files.key)).export(encryption));
  const draft = draftOf(['https://127.0.0.1:1'], { tls: { ...noTls, ...files } });
  const refused = (kind: string) => ({
    code: 'CERTIFICATE_UNREADABLE',
    data: { part: 'key', reason: { kind } },
  });
  const remotes = open();
  const id = await remotes.save(null, draft);
  await expect(remotes.spec(id)).rejects.toMatchObject(refused('encrypted'));
  const save = (typed: string) => remotes.save(id, { ...draft, secrets: { [CLIENT_KEY_PASSPHRASE]: typed } });
  await expect(save('wrong')).rejects.toMatchObject(refused('wrong-passphrase'));
  await save('right');
  for (const each of [remotes, open()])
    expect((await each.spec(id)).certificates?.key).toContain('BEGIN PRIVATE KEY');
});
