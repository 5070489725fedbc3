import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { droppedFlags, flagsFor } from '@shared/etcd/flags';
import { compareMinors, updateOf } from '@shared/etcd/versions';
import { describe, expect, it } from 'vitest';
import { type EtcdFolder, etcdFolders } from '../../support/etcd/etcd';

const isUnknown = ({ folder }: EtcdFolder, flag: string) =>
  spawnSync(join(folder, 'etcd'), [flag, '--version'], { encoding: 'utf8' }).stderr.includes('not defined');

describe.each(etcdFolders())('of the flags that etcd dropped, $version', (etcd) => {
  it('refuses those of its past, and knows their successors', () => {
    for (const [name, { since }] of droppedFlags) {
      if (compareMinors(etcd.version, since) < 0) continue;
      const flag = `--${name}=1`;
      expect([flag, isUnknown(etcd, flag)]).toEqual([flag, true]);
      for (const now of flagsFor([flag], etcd.version).flags)
        expect([now, isUnknown(etcd, now)]).toEqual([now, false]);
    }
  });

  it('knows those that it has not dropped yet', () => {
    const next = [...droppedFlags].filter(
      ([, { since }]) =>
        compareMinors(since, etcd.version) > 0 && updateOf(etcd.version, since).kind === 'free',
    );
    for (const [name] of next) expect([name, isUnknown(etcd, `--${name}=1`)]).toEqual([name, false]);
  });
});

it.each(etcdFolders().filter(({ version }) => compareMinors(version, '3.5') >= 0))(
  'after a downgrade, etcd $version knows the flags that an update has renamed',
  (etcd) => {
    const newest = flagsFor(
      [...droppedFlags.keys()].map((name) => `--${name}=1`),
      '3.7.0',
    ).flags;
    expect(flagsFor(newest, etcd.version).flags.filter((flag) => isUnknown(etcd, flag))).toEqual([]);
  },
);
