import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sudoSecretName } from '@shared/contract/connection-secrets';
import type { ConnectionDraft, KubernetesKind } from '@shared/contract/connections';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { draftOf, noTls } from '../../support/connection-draft';
import { startTlsCluster, type TlsCluster } from '../../support/etcd/secured';
import { kept } from '../../support/for-test';
import { routedConnections } from '../../support/routed';
import { TestSshd } from '../../support/routes/sshd';

const key = new TextEncoder().encode('/registry/a');
const layouts = {
  kubeadm: ['/etc/kubernetes/pki/etcd', 'ca.crt', 'healthcheck-client.crt', 'healthcheck-client.key'],
  k3s: ['/var/lib/rancher/k3s/server/tls/etcd', 'server-ca.crt', 'client.crt', 'client.key'],
  rke2: ['/var/lib/rancher/rke2/server/tls/etcd', 'server-ca.crt', 'client.crt', 'client.key'],
} as const;

/** Notes each call, asks for the password in the file `password` if there is one, and moves all paths under `root`. */
const SUDO = `#!/bin/sh
here=$(dirname "$0")
echo "$*" >>"$here/calls"
case $1 in
-n) shift; [ ! -e "$here/password" ] || { echo 'sudo: a password is required' >&2; exit 1; } ;;
-S) shift 3; read -r typed; [ "$typed" = "$(cat "$here/password")" ] || { echo 'Sorry, try again.' >&2; exit 1; } ;;
esac
for word do
  shift
  case $word in /*) word=$here/root$word ;; esac
  set -- "$@" "$word"
done
exec "$@"
`;

let folder: string;
let secured: TlsCluster;
let node: TestSshd;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-preset-'));
  writeFileSync(join(folder, 'sudo'), SUDO, { mode: 0o755 });
  secured = await startTlsCluster(folder);
  node = await TestSshd.start({ config: [`SetEnv PATH=${folder}:/usr/bin:/bin`] });
  await secured.cluster.etcdctl(['put', '/registry/a', 'pod']);
});
afterAll(async () => {
  await Promise.all([secured.cluster.dispose(), node.dispose()]);
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  for (const name of ['calls', 'password', 'root'])
    rmSync(join(folder, name), { recursive: true, force: true });
});

function install(kind: KubernetesKind): void {
  const [path, ca, certificate, own] = layouts[kind];
  const at = (name: string) => join(folder, 'root', path, name);
  mkdirSync(at(''), { recursive: true });
  copyFileSync(secured.ca, at(ca));
  copyFileSync(secured.client.key, at(own));
  // k3s appends the CA to a client's certificate.
  const chain = [secured.client.certificate, ...(kind === 'kubeadm' ? [] : [secured.ca])];
  writeFileSync(at(certificate), chain.map((file) => readFileSync(file, 'utf8')).join('\n'));
}

function calls(): string[] {
  const path = join(folder, 'calls');
  return existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : [];
}

function preset(kind: KubernetesKind, sudoAgreed = true): ConnectionDraft {
  return draftOf([secured.endpoint], { route: node.route, tls: { ...noTls, preset: { kind, sudoAgreed } } });
}

const refused = (kind: string) => ({ code: 'PRESET_FAILED', data: { reason: { kind } } });

it.each(['kubeadm', 'k3s', 'rke2'] as const)(
  '%s: three files are read once, into memory, to read keys',
  async (kind) => {
    install(kind);
    const connections = routedConnections(node);
    const { endpoints, tls, route } = preset(kind);
    const { id } = kept(connections.remotes.open({ endpoints, tls, route, user: null }));
    const client = connections.remotes.client(id);
    expect(await getKey(client, key)).not.toBeNull();
    await expect(put(client, { key, value: key })).rejects.toMatchObject({ code: 'READ_ONLY' });
    expect(await connections.etcdctl(id, ['get', '/registry/a'])).toContain('pod');
    const [path, ...names] = layouts[kind];
    expect(calls()).toEqual([`-n tail -n +1 ${names.map((name) => `${path}/${name}`).join(' ')}`]);
    expect(connections.traces()).not.toContain('BEGIN');
  },
);

it('nothing runs on the host before the user has agreed', async () => {
  install('kubeadm');
  const { reports } = await routedConnections(node).tested(preset('kubeadm', false));
  expect(reports).toMatchObject([{ outcome: { failure: refused('not-agreed') } }]);
  expect(calls()).toEqual([]);
});

it('a host of another kind says that the certificates are not there', async () => {
  install('k3s');
  const { reports } = await routedConnections(node).tested(preset('kubeadm'));
  expect(reports).toMatchObject([{ outcome: { failure: refused('missing') } }]);
});

it('sudo gets its password on its input, and a wrong one only once', async () => {
  install('kubeadm');
  writeFileSync(join(folder, 'password'), 'open sesame');
  const connections = routedConnections(node);
  const draft = preset('kubeadm');
  const id = await connections.remotes.save(null, draft);
  const read = () => getKey(connections.remotes.client(id), key);
  const save = (typed: string) =>
    connections.remotes.save(id, { ...draft, secrets: { [sudoSecretName(draft.route)]: typed } });
  await expect(read()).rejects.toMatchObject(refused('password-needed'));
  await save('wrong');
  await expect(read()).rejects.toMatchObject(refused('password-refused'));
  await expect(read()).rejects.toMatchObject(refused('password-refused'));
  expect(calls()).toHaveLength(2);
  await save('open sesame');
  expect(await read()).not.toBeNull();
  expect((await connections.tested(draft, id)).certificates.map(({ role }) => role)).toEqual([
    'client',
    'ca',
    'server',
  ]);
  expect(connections.traces() + calls().join()).not.toContain('sesame');
});
