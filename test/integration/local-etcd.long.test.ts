import { copyFile, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defaultTuning } from '../../src-shared/contract/local';
import { compareMinors, updateOf } from '../../src-shared/etcd/versions';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { type EtcdFolder, etcdFolders, firstEtcd } from '../support/etcd/etcd';
import { enableAuth } from '../support/etcd/secured';
import { until } from '../support/until';
import { droppedAfter } from '../support/etcd/other-version';
import {
  allNodes,
  clusterOf,
  LocalFixture,
  nodeOf,
  nodeState,
  plan,
  startedCluster,
} from '../support/local-clusters';
import { forTest } from '../support/for-test';
import { etcdctlAt } from '../support/etcd/etcdctl';

/** Each etcd that does not report the version of its data, with the next minor version. */
const steps = etcdFolders().flatMap((from, at, all) => {
  const to = all[at + 1];
  const isStep = to && ['free', 'advised'].includes(updateOf(from.version, to.version).kind);
  return isStep && compareMinors(from.version, '3.6') < 0
    ? [[from.version, to.version, from, to] as const]
    : [];
});

describe('the etcd of a cluster', () => {
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    const etcd = firstEtcd();
    fixture = await forTest(LocalFixture.make(etcd));
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(1));
    await until('its data has a version', () => clusterOf(clusters, id).dataVersion === etcd.version);
  });

  /** A version that is so many minor versions newer than the etcd. */
  const newerBy = (minors: number) =>
    fixture.etcd.version.replace(/^3\.(\d+)/, (_, minor: string) => `3.${Number(minor) + minors}`);

  /** A copy of the etcd that reports that version. */
  async function copyAs(version: string): Promise<string> {
    const path = join(fixture.folder, `.etcd-${version}`);
    await copyFile(fixture.binary, path);
    fixture.versions.set(path, version);
    return path;
  }

  const setFlags = (extraFlags: string[]) => clusters.setTuning(id, { ...defaultTuning, extraFlags });

  it.for(steps)(
    'keeps data of %s at its version until the user confirms the %s that replaced it on disk',
    async ([, , from, to]) => {
      await clusters.remove(id, 'local');
      const path = join(fixture.folder, '.etcd');
      async function install({ folder, version }: EtcdFolder): Promise<void> {
        await rm(path, { force: true });
        await symlink(join(folder, 'etcd'), path);
        fixture.versions.set(path, version);
      }
      await install(from);
      id = await startedCluster(clusters, plan(3, { etcdPath: path }));
      await until('the data has its version', async () => {
        const answer = await fetch(`${clusterOf(clusters, id).nodes[1]?.clientUrl ?? ''}/version`);
        const { etcdcluster } = (await answer.json()) as { etcdcluster: string };
        return compareMinors(etcdcluster, from.version) === 0;
      });
      await fixture.etcdctl(clusterOf(clusters, id), 'put', 'kept', 'yes');

      await install(to);
      await expect(clusters.restartNode(id, 'n1')).rejects.toMatchObject({ code: 'ETCD_REPLACED' });
      await allNodes(clusters, id, 'up');
      expect(clusterOf(clusters, id).dataVersion).toBe(from.version);

      await install(from);
      await clusters.stop(id);
      await clusters.start(id);
      await allNodes(clusters, id, 'up');
      expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept')).toBe('kept\nyes\n');

      // Once all nodes have run it, the way back is closed, also for the next app.
      await clusters.stop(id);
      await install(to);
      await clusters.setEtcd(id, path, to.version);
      await clusters.start(id);
      await until('the data has moved', () => clusterOf(clusters, id).dataVersion === to.version);
      await fixture.close();
      clusters = await fixture.open();
      await expect(clusters.setEtcd(id, join(from.folder, 'etcd'))).rejects.toMatchObject({
        code: 'ETCD_DOWNGRADE',
        data: { written: to.version },
      });
    },
  );

  it('takes writes again after its quota was raised', async () => {
    // A node with an alarm does not count as up.
    const endpoint = `--endpoints=${nodeOf(clusters, id, 'n1').clientUrl}`;
    const etcdctl = (...args: string[]) =>
      fixture.etcdctl({ ...clusterOf(clusters, id), nodes: [] }, endpoint, ...args);
    async function restartWith(quotaBytes: number): Promise<void> {
      await clusters.stop(id);
      await clusters.setTuning(id, { ...defaultTuning, quotaBytes });
      await clusters.start(id);
      await until('it answers', () =>
        etcdctl('get', 'a').then(
          () => true,
          () => false,
        ),
      );
    }
    await restartWith(1024);
    await expect(etcdctl('put', 'a', '1')).rejects.toThrow('database space exceeded');
    await restartWith(2 ** 24);
    await etcdctl('alarm', 'disarm');
    expect(await etcdctl('put', 'a', '1')).toBe('OK\n');
  });

  it('is not called damaged when its quota is too large for the system', async () => {
    await clusters.stop(id);
    await clusters.setTuning(id, { ...defaultTuning, quotaBytes: 2 ** 50 });
    await clusters.start(id);
    await allNodes(clusters, id, 'exited');
    expect(nodeOf(clusters, id, 'n1').state).toMatchObject({ reason: { trouble: 'memory-refused' } });
    await clusters.setTuning(id, defaultTuning);
    expect(nodeOf(clusters, id, 'n1').state.kind).toBe('stopped');
  });

  it('gets other flags while it is stopped, so that a wrong one can be removed', async () => {
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'kept', 'yes');
    await expect(setFlags([])).rejects.toMatchObject({ code: 'CLUSTER_RUNNING' });
    await clusters.stop(id);
    await expect(setFlags(['--name=x'])).rejects.toMatchObject({ code: 'FLAG_REFUSED' });
    await setFlags(['--auth-token=jwt,priv-key=/missing,sign-method=RS256']);
    await clusters.start(id);
    await allNodes(clusters, id, 'exited');
    expect(clusterOf(clusters, id).nodes[0]?.state).toMatchObject({ reason: { trouble: 'flag-unknown' } });
    await setFlags([]);
    expect(clusterOf(clusters, id).nodes[0]?.state).toEqual({ kind: 'stopped' });
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept')).toContain('yes');
  });

  it('no longer shows a trouble that the change may have fixed', async () => {
    await clusters.stop(id);
    await setFlags(['--no-such-flag']);
    await clusters.start(id);
    await allNodes(clusters, id, 'exited');
    await clusters.setEtcd(id, await copyAs(newerBy(1)));
    expect(nodeOf(clusters, id, 'n1').state).toEqual({ kind: 'stopped' });
  });

  it('takes edited flags to the next etcd, and goes back with those that ran well', async () => {
    await clusters.stop(id);
    await clusters.setEtcd(id, await copyAs(newerBy(1)));
    await setFlags(['--max-txn-ops=9']);
    await clusters.setEtcd(id, await copyAs(`${newerBy(1)}0`));
    expect(clusterOf(clusters, id).tuning.extraFlags).toEqual(['--max-txn-ops=9']);
    await clusters.setEtcd(id, fixture.binary);
    expect(clusterOf(clusters, id).tuning.extraFlags).toEqual([]);
  });

  it('is changed while it is stopped, for its next start, which has its data', async () => {
    const version = newerBy(1);
    const newer = await copyAs(version);
    await fixture.etcdctl(clusterOf(clusters, id), 'put', 'kept', 'yes');
    await expect(clusters.setEtcd(id, newer)).rejects.toMatchObject({ code: 'CLUSTER_RUNNING' });
    await clusters.stop(id);
    await clusters.setEtcd(id, newer);
    expect(clusterOf(clusters, id)).toMatchObject({ etcdPath: newer, version });
    // It can still go back, so the previous etcd stays in use.
    expect(fixture.users.value).toEqual(new Map([newer, fixture.binary].map((path) => [path, ['local']])));
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    expect((await fixture.processes()).map(({ executable }) => executable)).toEqual([newer]);
    expect(await fixture.etcdctl(clusterOf(clusters, id), 'get', 'kept')).toBe('kept\nyes\n');
  });

  it('is never one of an older minor version than has had its data', async () => {
    const [newer, older] = [await copyAs(newerBy(1)), await copyAs('3.3.27')];
    await clusters.stop(id);
    await expect(clusters.setEtcd(id, older)).rejects.toMatchObject({
      code: 'ETCD_DOWNGRADE',
      data: { version: '3.3.27', written: fixture.etcd.version },
    });
    // An etcd that was selected but never ran has written nothing: it can be changed back, even after a
    // restart of the app.
    await clusters.setEtcd(id, newer);
    await fixture.close();
    clusters = await fixture.open();
    await clusters.setEtcd(id, fixture.binary);
    await clusters.setEtcd(id, newer);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    // The members report their real version. The copy only claims to be newer, so the way back stays open.
    await clusters.stop(id);
    expect(clusterOf(clusters, id).dataVersion).toBe(fixture.etcd.version);
    await clusters.setEtcd(id, fixture.binary);
  });

  it('that the system has updated waits for the user, and its flags are kept for the way back', async () => {
    const [{ etcd }, next] = [fixture, newerBy(1)];
    const flag = droppedAfter(etcd.version);
    await clusters.stop(id);
    await setFlags([flag]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    fixture.versions.set(fixture.binary, next);
    const refusal = { code: 'ETCD_REPLACED', data: { chosen: etcd.version, version: next } };
    await expect(clusters.restartNode(id, 'n1')).rejects.toMatchObject(refusal);
    const file = join(fixture.folder, 'saved.db');
    await etcdctlAt(etcd.folder, [nodeOf(clusters, id, 'n1').clientUrl])('snapshot', 'save', file);
    await expect(clusters.lookAtSnapshot(id, file)).rejects.toMatchObject(refusal);
    await allNodes(clusters, id, 'up');
    await clusters.stop(id);
    await expect(clusters.start(id)).rejects.toMatchObject(refusal);
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject(refusal);
    await expect(clusters.setEtcd(id, fixture.binary, etcd.version)).rejects.toMatchObject(refusal);
    expect(clusterOf(clusters, id)).toMatchObject({ version: etcd.version, tuning: { extraFlags: [flag] } });

    await clusters.setEtcd(id, fixture.binary, next);
    expect(clusterOf(clusters, id)).toMatchObject({ version: next, etcdBefore: null });
    fixture.versions.set(fixture.binary, etcd.version);
    await clusters.setEtcd(id, fixture.binary, etcd.version);
    expect(clusterOf(clusters, id).tuning.extraFlags).toEqual([flag]);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });

  it('that is gone is replaced by another', async () => {
    const own = await copyAs(fixture.etcd.version);
    await clusters.stop(id);
    await clusters.setEtcd(id, own);
    await rm(own);
    await expect(clusters.start(id)).rejects.toMatchObject({ code: 'ETCD_GONE' });
    await expect(clusters.setEtcd(id, own)).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect(nodeOf(clusters, id, 'n1').state.kind).toBe('failed');
    await clusters.setEtcd(id, fixture.binary);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });
});

describe.each(steps.filter(([, to]) => compareMinors(to, '3.6') < 0))(
  'a change from etcd %s to %s',
  (_from, _to, from, to) => {
    it('has no way back once a quorum has served, even if authentication hides its status', async () => {
      const fixture = await forTest(LocalFixture.make(from));
      const binary = join(to.folder, 'etcd');
      fixture.versions.set(binary, to.version);
      const clusters = await fixture.open();
      const id = await startedCluster(clusters, plan(3));
      await enableAuth({ etcdctl: (args) => fixture.etcdctl(clusterOf(clusters, id), ...args) });
      await clusters.stop(id);
      await clusters.setEtcd(id, binary);
      await clusters.startNode(id, 'n1');
      await nodeState(clusters, id, 'n1', 'unhealthy');
      expect(clusterOf(clusters, id).etcdBefore).toMatchObject({ version: from.version });
      await clusters.startNode(id, 'n2');
      await nodeState(clusters, id, 'n2', 'up');
      await clusters.stop(id);
      expect(clusterOf(clusters, id).etcdBefore).toBeNull();
      await expect(clusters.setEtcd(id, fixture.binary)).rejects.toMatchObject({ code: 'ETCD_DOWNGRADE' });
    });
  },
);
