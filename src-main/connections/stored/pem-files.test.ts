import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestCa } from '../../../test/support/etcd/certificates';
import { partsOf, PemFiles } from './pem-files';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-pem-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('PEM files that were handed in', () => {
  it('are sorted by what they hold, not by their names', async () => {
    const ca = await TestCa.create(folder);
    const { certificate, key } = await ca.issue('named-like-a-ca', { name: 'etcd', hosts: [] });
    const text = (path: string) => readFileSync(path, 'utf8');
    expect(partsOf(text(ca.file))).toEqual(['ca']);
    expect(partsOf(text(certificate))).toEqual(['certificate']);
    expect(partsOf(text(key))).toEqual(['key']);
    expect(partsOf(text(key) + text(certificate))).toEqual(['certificate', 'key']);
    expect(partsOf('-----BEGIN RSA PRIVATE KEY-----\n')).toEqual(['key']);
    expect(partsOf('-----BEGIN CERTIFICATE-----\nxxx\n-----END CERTIFICATE-----')).toEqual([]);
    expect(partsOf('This is no certificate.')).toEqual([]);
  });

  it('stay when the data folder has another path, or connections were set aside, and so do other files', () => {
    const files = new PemFiles(folder);
    const name = basename(files.keep('key.pem', 'a secret'));
    writeFileSync(join(folder, 'certificates', 'my.key'), '');
    files.prune(new Set([join('/former/certificates', name)]));
    writeFileSync(join(folder, 'connections.broken-2026.json'), '');
    files.prune(new Set());
    expect(readdirSync(join(folder, 'certificates')).sort()).toEqual([name, 'my.key']);
  });

  it('are copied as PEM for etcdctl, if they are in another form', async () => {
    const ca = await TestCa.create(folder);
    const tls = {
      ca: join(folder, 'ca.b64'),
      ...(await ca.issue('me', { name: 'me' })),
      serverName: null,
      skipVerify: false,
    };
    writeFileSync(tls.ca, readFileSync(ca.file, 'base64'));
    const plain = new PemFiles(folder).inPem(tls);
    expect(readFileSync(plain.ca ?? '')).toEqual(readFileSync(ca.file));
    expect(plain).toEqual({ ...tls, ca: plain.ca });
  });

  it('are found after the data folder has moved', () => {
    const files = new PemFiles(folder);
    const key = files.keep('key.pem', 'a secret');
    const tls = { ca: '/certificates/ca.pem', certificate: null, key, serverName: null, skipVerify: false };
    const settingsWith = (path: string) => {
      const server = { host: 'bastion', port: null, user: '', signIn: 'key', keyFile: path } as const;
      return { tls: { ...tls, key: path }, route: { kind: 'ssh' as const, server, jumps: [server] } };
    };
    expect(files.located(settingsWith(join('/former/certificates', basename(key))))).toEqual(
      settingsWith(key),
    );
  });

  it('are kept for their user only, in one folder whatever their name, until no connection uses them', () => {
    const files = new PemFiles(folder);
    const one = files.keep('../../etc/my key.pem', 'a secret');
    expect(files.keep('../../etc/my key.pem', 'a secret')).toBe(one);
    const other = files.keep('..', 'another');
    expect(readdirSync(join(folder, 'certificates'))).toHaveLength(2);
    expect(one).toMatch(/certificates[\\/][0-9a-f]{12}-my_key\.pem$/);
    expect(readFileSync(one, 'utf8')).toBe('a secret');
    if (process.platform !== 'win32') expect(statSync(one).mode & 0o777).toBe(0o600);
    files.prune(new Set([one]));
    expect(
      readdirSync(join(folder, 'certificates')).map((name) => join(folder, 'certificates', name)),
    ).toEqual([one]);
    expect(other).not.toBe(one);
  });
});
