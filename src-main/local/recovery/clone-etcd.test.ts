import { expect, test } from 'vitest';
import { etcdForClone } from './clone-etcd';

/** Each etcd's path is its version, and the last one is preferred. */
function installed(...versions: string[]) {
  const rest = {
    source: 'app' as const,
    etcdctl: 'etcdctl',
    etcdutl: 'etcdutl',
    problem: null,
    clusters: [],
  };
  const installs = versions.map((version) => ({ ...rest, path: version, version }));
  return { installs, preferred: versions.at(-1) ?? null };
}

test.each([
  ['3.5', ['3.4.40', '3.5.26', '3.6.14'], '3.5.26'],
  ['3.5.9', ['3.6.14', '3.7.3'], '3.6.14'],
  ['3.6', ['3.6.11', '3.6.14'], '3.6.14'],
  [null, ['3.4.40', '3.7.3'], '3.7.3'],
])('data of %s gets, among %j, etcd %s', (written, versions, chosen) => {
  expect(etcdForClone(installed(...versions), written)).toBe(chosen);
});

test('an older etcd or one that is two versions ahead is never chosen, and the failure names the one to install', () => {
  expect(() => etcdForClone(installed('3.4.40', '3.7.3'), '3.5.26')).toThrow(
    expect.objectContaining({ value: { code: 'CLONE_NEEDS_ETCD', data: { version: '3.5' } } }),
  );
});
