import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { asFailure } from '../../../src-main/etcd/failures';
import { clusterOf, LocalFixture, plan } from '../../support/local-clusters';
import { engineClient, settled, terminalOf } from '../../support/secured-clusters';
import { until } from '../../support/until';

const key = Buffer.from('a');
let fixture: LocalFixture;
beforeEach(async () => void (fixture = await LocalFixture.make()));
afterEach(() => fixture.dispose());

it('a cluster with a password refuses others, keeps the password to one private file, and still has it after another sign-in', async () => {
  const clusters = await fixture.open();
  const id = await clusters.create(plan(1, { security: 'password' }));
  await settled(clusters, id);
  await terminalOf(fixture, clusters, id)('put', 'a', '1');
  expect(await getKey(engineClient(clusters, id), key)).toBeTruthy();
  const stranger = terminalOf(fixture, clusters, id, 'ETCDCTL_USER', 'ETCDCTL_PASSWORD');
  await expect(stranger('get', 'a')).rejects.toThrow('user name is empty');

  const { folder, nodes, user } = clusterOf(clusters, id);
  expect(user).toBe('root');
  const files = [join(folder, 'cluster.json'), ...nodes.map(({ logFile }) => logFile)];
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  const seen = JSON.stringify([texts, clusters.state.value, await fixture.processes()]);
  expect(seen).not.toContain(clusters.protection(id).user.value?.password);
  expect((await stat(join(folder, 'user.json'))).mode & 0o077).toBe(0);

  const protection = clusters.protection(id);
  const root = protection.user.value;
  await terminalOf(fixture, clusters, id)('user', 'add', 'alice:hers');
  await protection.signIn({ name: 'alice', password: 'hers' });
  await protection.signInAsRoot();
  expect(protection.user.value).toEqual(root);
});

it('a cluster with mutual TLS takes only its own client certificate', async () => {
  const clusters = await fixture.open();
  const id = await clusters.create(plan(1, { security: 'mutual-tls' }));
  await settled(clusters, id);
  expect(clusterOf(clusters, id).nodes[0]?.clientUrl).toMatch(/^https:/);
  await terminalOf(fixture, clusters, id)('put', 'a', '1');
  expect(await getKey(engineClient(clusters, id), key)).toBeTruthy();
  const stranger = terminalOf(fixture, clusters, id, 'ETCDCTL_CERT', 'ETCDCTL_KEY');
  await expect(stranger('--command-timeout=500ms', '--dial-timeout=500ms', 'get', 'a')).rejects.toThrow();
});

it('after auth enable, a sign-in brings the same client back, until the password changes', async () => {
  const clusters = await fixture.open();
  const id = await clusters.create(plan(1));
  await settled(clusters, id);
  const [client, etcdctl] = [engineClient(clusters, id), terminalOf(fixture, clusters, id)];
  await etcdctl('user', 'add', 'root:first');
  await etcdctl('auth', 'enable');
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'AUTH_REQUIRED' });

  const signIn = (password: string) => clusters.protection(id).signIn({ name: 'root', password });
  await expect(signIn('wrong')).rejects.toMatchObject({ code: 'AUTH_FAILED' });
  expect(clusterOf(clusters, id).user).toBeNull();
  await signIn('first');
  await getKey(client, key);

  await etcdctl('user', 'add', 'alice:hers');
  await clusters.protection(id).signIn({ name: 'alice', password: 'hers' });
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  await terminalOf(
    fixture,
    clusters,
    id,
    'ETCDCTL_USER',
    'ETCDCTL_PASSWORD',
  )('--user=root:first', 'user', 'delete', 'alice');
  const codeOfRead = () => getKey(client, key).catch((error: unknown) => asFailure(error).code);
  await until('a user is asked for', async () => (await codeOfRead()) === 'AUTH_REQUIRED');
  expect(clusterOf(clusters, id).user).toBeNull();
  expect(clusterOf(clusters, id).nodes[0]?.state.kind).toBe('up');
});
