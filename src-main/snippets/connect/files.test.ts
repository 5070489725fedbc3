import { generateKeyPairSync } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConnectionSpec } from '@shared/contract/connections';
import { expect, it, onTestFinished } from 'vitest';
import { envSnippet, programSnippet } from './files';
import { settingsOf } from './settings';

const tls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
const noted = (more: Partial<ConnectionSpec<null>>, copies = '/copies') =>
  settingsOf({ endpoints: ['https://a:1'], tls, user: null, ...more }, copies);
const user = { name: 'ann', password: null };
const host = { host: 'bastion', port: null, user: '', signIn: 'auto', keyFile: null } as const;

it('a .env file has the names of `quorate run`, and no plain endpoint beside one with TLS', () => {
  const settings = noted({
    endpoints: ['http://b:2', 'https://a:1'],
    tls: { ...tls, ca: '/my ca' },
    user,
    namespace: '/app/',
  });
  expect(envSnippet(settings, null).files[0]?.text.split('\n')).toEqual([
    'ETCDCTL_ENDPOINTS=https://a:1',
    'ETCDCTL_INSECURE_TRANSPORT=false',
    "ETCDCTL_CACERT='/my ca'",
    'ETCDCTL_USER=ann',
    'ETCD_ENDPOINTS=https://a:1',
    'ETCD_PREFIX=/app/',
    '# ETCDCTL_PASSWORD=',
    '',
  ]);
});

it('an SSH route becomes a tunnel to the endpoints that have one name', () => {
  const server = { ...host, port: 22, user: 'ann', signIn: 'key', keyFile: '/my key' } as const;
  const route = { kind: 'ssh' as const, server, jumps: [{ ...host, host: '::1', port: 2 }] };
  expect(noted({ endpoints: ['https://a:1', 'https://b:2', 'https://a:3'], route })).toMatchObject({
    settings: { endpoints: ['https://127.0.0.1:12379', 'https://127.0.0.1:12380'], serverName: 'a' },
    notes: [
      {
        kind: 'tunnel',
        command: `ssh -N -o ExitOnForwardFailure=yes -J '[::1]:2' -p 22 -i '/my key' -L 127.0.0.1:12379:a:1 -L 127.0.0.1:12380:a:3 ann@bastion`,
      },
    ],
  });
});

it('a kubectl route becomes a port-forward', () => {
  const route = { kind: 'kubectl', context: 'my $context', namespace: '', pod: 'etcd-0' } as const;
  expect(noted({ endpoints: ['http://a:2379'], route })).toMatchObject({
    settings: { endpoints: ['http://127.0.0.1:12379'], serverName: null },
    notes: [{ command: "kubectl port-forward '--context=my $context' pod/etcd-0 12379:2379" }],
  });
});

it('a proxy and the files of a preset are named', () => {
  expect(noted({ route: { kind: 'socks5', host: 'p', port: 9, user: '' } }).notes).toEqual([
    { kind: 'proxy', address: 'p:9' },
  ]);
  expect(noted({ tls: { ...tls, preset: { kind: 'kubeadm', sudoAgreed: true } } })).toMatchObject({
    settings: { ca: 'ca.crt', certificate: 'client.crt', key: 'client.key' },
    notes: [{ kind: 'preset', files: expect.arrayContaining(['/etc/kubernetes/pki/etcd/ca.crt']) }],
  });
});

it('a pasted key with a passphrase needs a copy without it', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-test-key-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const key = join(folder, 'key.pem');
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await writeFile(
    key,
    privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'open' }),
  );
  const { files, notes } = await programSnippet(
    noted({ tls: { ...tls, certificate: '/c', key } }, folder),
    'java',
  );
  expect(notes).toEqual([
    { kind: 'copies' },
    { kind: 'encryptedKey', command: expect.stringContaining(key) },
  ]);
  expect(files[0]?.text).toContain('"client.key"');
});

it.each([
  ['python', { endpoints: ['unix:///etcd.sock'] }, 'socket'],
  ['node', { tls: { ...tls, serverName: 'b' }, user }, 'nameWithUser'],
  ['go', { namespace: '\\xff' }, 'binaryNamespace'],
] as const)('there is no %s program that could not work: %j', async (language, spec, kind) => {
  expect(await programSnippet(noted(spec), language)).toEqual({ files: [], run: null, notes: [{ kind }] });
});
