import type { EtcdInstall } from '@shared/contract/toolchain';
import { expect, test, vi } from 'vitest';
import { useEtcdOptions } from './etcd-options';

const onPath = (path: string, version: string): EtcdInstall => ({
  path,
  version,
  source: 'path',
  etcdctl: null,
  etcdutl: null,
  problem: null,
  clusters: [],
});

vi.mock('./toolchain', () => ({
  useToolchain: () => ({
    installs: [
      onPath('/usr/bin/etcd', '3.4.23'),
      onPath('/opt/old/etcd', '3.4.23'),
      onPath('/opt/new/etcd', '3.6.14'),
    ],
  }),
}));

test('two etcds of one version show their paths', () => {
  expect(useEtcdOptions().value.map(({ hint }) => hint)).toEqual([
    '/usr/bin/etcd',
    '/opt/old/etcd',
    'on PATH',
  ]);
});
