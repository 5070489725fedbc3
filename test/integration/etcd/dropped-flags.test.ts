import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { droppedFlags, flagsFor } from '@shared/etcd/flags';
import { compareMinors, updateOf } from '@shared/etcd/versions';
import { describe, expect, it } from 'vitest';
import { etcdFolders } from '../../support/etcd/etcd';

describe.each(etcdFolders())('of the flags that etcd dropped, $version', (etcd) => {
  const isUnknown = (flag: string) =>
    spawnSync(join(etcd.folder, 'etcd'), [flag, '--version'], { encoding: 'utf8' }).stderr.includes(
      'not defined',
    );

  it('refuses those of its past, and knows their successors', () => {
    for (const [name, { since }] of droppedFlags) {
      if (compareMinors(etcd.version, since) < 0) continue;
      const flag = `--${name}=1`;
      expect([flag, isUnknown(flag)]).toEqual([flag, true]);
      for (const now of flagsFor([flag], etcd.version).flags)
        expect([now, isUnknown(now)]).toEqual([now, false]);
    }
  });

  it('knows those that it has not dropped yet', () => {
    const next = [...droppedFlags].filter(
      ([, { since }]) =>
        compareMinors(since, etcd.version) > 0 && updateOf(etcd.version, since).kind === 'free',
    );
    for (const [name] of next) expect([name, isUnknown(`--${name}=1`)]).toEqual([name, false]);
  });
});
