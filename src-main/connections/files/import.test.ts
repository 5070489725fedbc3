import { generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import type { ConnectionSettings } from '@shared/contract/connection-files';
import type { ConnectionDraft } from '@shared/contract/connections';
import { describe, expect, it } from 'vitest';
import { LiveValue } from '../../base/live';
import { importConnections, previewImport } from './import';
import { exportText } from './quorate';

const sample = (name: string) => readFileSync(join(import.meta.dirname, 'samples', name));
const file = (content: string | Uint8Array) => ({ name: 'file', content: Buffer.from(content) });
const wbc = (entries: unknown) => file(Buffer.from(JSON.stringify(entries)).toString('base64'));

const noTls = { ca: null, certificate: null, key: null, serverName: null, skipVerify: false };
const prod: ConnectionSettings = {
  ...{ name: 'prod', colour: 'red', endpoints: ['http://prod:2379'], user: null, tls: noTls },
  ...{ roundTripMs: 2000, access: 'read-write', namespace: '', route: { kind: 'direct' } },
};

/** What importing every entry saves, and the names of the files that it keeps. */
async function imported(from: ReturnType<typeof file>, chosen = [0, 1, 2, 3, 4]) {
  const drafts: ConnectionDraft[] = [];
  const kept = new Map<string, string>();
  await importConnections(from, chosen, {
    state: new LiveValue({ connections: [], secretsKept: true, problem: null }),
    save: (_, draft) => Promise.resolve(String(drafts.push(draft))),
    keepPem: (name, content) => {
      kept.set(name, Buffer.from(content).toString());
      return { parts: ['key'], path: `/kept/${name}` };
    },
  });
  return { drafts, kept };
}

describe('a file of etcd-workbench', () => {
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  const [first = '', second = ''] = rootCertificates;
  const numbers = (text: string | Buffer) => [...Buffer.from(text)];
  const full = wbc([
    {
      name: 'dev',
      connection: {
        ...{
          host: '10.0.0.5',
          port: 2379,
          namespace: '/a\\b/',
          user: { username: 'root', password: 'hunter2' },
        },
        tls: { domain: 'etcd', cert: [numbers(first), numbers(second)], identity: null },
        ssh: {
          host: 'gate',
          port: 22,
          user: 'ann',
          identity: { key: { key: numbers(key), passphrase: 'sesame' } },
        },
      },
    },
  ]);

  it('brings its user, namespace, certificates and tunnel', async () => {
    const { drafts, kept } = await imported(full);
    expect(drafts).toMatchObject([
      {
        ...{ name: 'dev', endpoints: ['https://10.0.0.5:2379'], user: 'root', password: 'hunter2' },
        ...{ namespace: '/a\\\\b/', access: 'confirm', tls: { ca: '/kept/ca.pem', serverName: 'etcd' } },
        route: {
          kind: 'ssh',
          server: { host: 'gate', user: 'ann', signIn: 'key', keyFile: '/kept/ssh-key' },
        },
        secrets: { 'ssh-passphrase:/kept/ssh-key': 'sesame' },
      },
    ]);
    expect(kept.get('ca.pem')).toBe(`${first}\n${second}`);
  });

  it('is previewed without its secrets', () => {
    const preview = previewImport(full, []);
    expect(preview).toMatchObject({ format: 'workbench', entries: [{ kind: 'ready', hasSecrets: true }] });
    expect(JSON.stringify(preview)).not.toMatch(/hunter2|sesame|PRIVATE/);
  });

  it('keeps no key of a connection that was not chosen', async () => {
    expect(await imported(full, [])).toEqual({ drafts: [], kept: new Map() });
  });

  it('names the wrong field of one entry, and offers the others', () => {
    const entries = [
      { name: 'a', connection: { host: 'a', port: 'x' } },
      7,
      { connection: { host: '::1', port: 1 } },
    ];
    expect(previewImport(wbc(entries), []).entries).toMatchObject([
      { kind: 'invalid', name: 'a', field: 'connection.port' },
      { kind: 'invalid', field: '' },
      { kind: 'ready', settings: { name: '[::1]:1', endpoints: ['http://[::1]:1'], access: 'read-write' } },
    ]);
  });
});

describe('the settings of etcdmanager', () => {
  const text = sample('etcd-manager-settings.json').toString();

  it('give a connection for each profile', () => {
    expect(previewImport(file(text), []).entries).toMatchObject([
      {
        kind: 'ready',
        settings: { name: 'default', endpoints: ['http://127.0.0.1:2379'], access: 'read-write' },
      },
      { kind: 'ready', settings: { name: 'Zürich', endpoints: ['http://etcd.example:2379'], user: 'ann' } },
      {
        kind: 'incomplete',
        failure: { code: 'CERTIFICATE_UNREADABLE', data: { reason: { kind: 'missing' } } },
      },
    ]);
  });

  it('use the certificates that they hold, rather than their paths', async () => {
    const etcd = { hosts: 'a', ssl: { enabled: true, certificate: '/elsewhere/ca.pem' } };
    const credentials = { rootCertificate: Buffer.from(rootCertificates[0] ?? '') };
    const { drafts } = await imported(file(JSON.stringify({ profiles: [{ etcd, credentials }] })));
    expect(drafts).toMatchObject([{ endpoints: ['https://a:2379'], tls: { ca: '/kept/ca.pem' } }]);
  });

  it.each([
    ['UTF-16 with CRLF', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['a byte order mark and a comment', `\ufeff// mine\n${text}`],
  ])('read the same when saved with %s', (_, content) => {
    expect(previewImport(file(content), [])).toEqual(previewImport(file(text), []));
  });
});

describe('an export', () => {
  const exported = (...connections: ConnectionSettings[]) => file(exportText(connections, '/home/ann'));

  it('holds nothing but settings, with paths that fit another home folder', () => {
    const record = { ...prod, id: 'x', password: 'sealed', tls: { ...noTls, ca: '/home/ann/ca.pem' } };
    expect(JSON.parse(exportText([record], '/home/ann'))).toEqual({
      version: 1,
      format: 'quorate-connections',
      connections: [{ ...prod, tls: { ...noTls, ca: '~/ca.pem' } }],
    });
  });

  it('brings the metrics addresses back', async () => {
    const metricsUrls = ['http://prod:2381'];
    expect((await imported(exported({ ...prod, metricsUrls }))).drafts).toMatchObject([{ metricsUrls }]);
  });

  it('comes back at least as careful as a new connection', async () => {
    const local = { ...prod, endpoints: ['http://localhost:1'] };
    const { drafts } = await imported(exported(prod, { ...prod, access: 'read-only' }, local));
    expect(drafts.map(({ name, access }) => `${name}: ${access}`)).toEqual([
      'prod: confirm',
      'prod 2: read-only',
      'prod 3: read-write',
    ]);
  });

  it('never replaces a saved connection, and says which are saved already', () => {
    const other = { ...prod, name: 'PROD', namespace: '/x/' };
    expect(previewImport(exported(prod, other), [prod]).entries).toMatchObject([
      { name: 'prod', savedAs: 'prod' },
      { name: 'PROD', savedAs: null, settings: { name: 'PROD 2' } },
    ]);
  });

  it('saves nothing that would run a program, and carries no consent to sudo', async () => {
    const server = { host: 'node', port: null, user: '', signIn: 'auto', keyFile: null } as const;
    const connections = [
      { ...prod, route: { kind: 'system-ssh', host: 'gate', port: null, user: '' } },
      { ...prod, route: { kind: 'kubectl', context: '', namespace: '', pod: 'etcd-0' } },
      {
        ...prod,
        route: { kind: 'ssh', server, jumps: [] },
        tls: { ...noTls, preset: { kind: 'k3s', sudoAgreed: true } },
      },
    ];
    const edited = file(JSON.stringify({ format: 'quorate-connections', connections }));
    expect(previewImport(edited, []).entries).toMatchObject([
      { kind: 'runs' },
      { kind: 'runs' },
      { kind: 'runs', settings: { tls: { preset: { sudoAgreed: false } } } },
    ]);
    expect((await imported(edited)).drafts).toEqual([]);
  });
});

it('the connections.json of a data folder is read without its sealed passwords', async () => {
  const { drafts } = await imported(file(sample('../../samples/connections-v1.json')));
  expect(drafts.length).toBeGreaterThan(0);
  expect(drafts.filter(({ password }) => password !== null)).toEqual([]);
});

it.each([
  ['', 'CONNECTION_FILE_UNKNOWN'],
  ['ETCDCTL_ENDPOINTS=a:1', 'CONNECTION_FILE_UNKNOWN'],
  ['{"kvs":[]}', 'CONNECTION_FILE_UNKNOWN'],
  ['{"profiles": [\n{"etcd":', 'CONNECTION_FILE_DAMAGED {"path":"file","line":2}'],
  ['W3sibmFtZSI6ImRl', 'CONNECTION_FILE_DAMAGED'],
  ['{"version":2,"format":"quorate-connections"}', 'FILE_NEWER'],
  ['\0', 'NOT_TEXT'],
])('%j is refused with %s', (text, failure) => {
  expect(() => previewImport(file(text), [])).toThrow(failure);
});
