import { existsSync } from 'node:fs';
import { rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../../src-main/local/local-clusters';
import { findPorts } from '../../../src-main/local/process/ports';
import { etcdFolders, isLast } from '../../support/etcd/etcd';
import { clusterOf, LocalFixture, nodeOf, pidOf, plan, startedCluster } from '../../support/local-clusters';
import { forTest } from '../../support/for-test';

describe.each(etcdFolders().filter(isLast))(
  'a node that could not start again, with etcd $version',
  (etcd) => {
    let fixture: LocalFixture;
    let clusters: LocalClusters;
    let id: string;
    let binary: string;
    let before: readonly number[];
    beforeEach(async () => {
      fixture = await forTest(LocalFixture.make(etcd));
      binary = join(fixture.folder, 'etcd');
      for (const name of ['etcd', 'etcdctl', 'etcdutl'])
        await symlink(join(etcd.folder, name), join(fixture.folder, name));
      clusters = await fixture.open(binary);
      id = await startedCluster(clusters, plan(3));
      before = pids();
    });

    const pids = () => clusterOf(clusters, id).nodes.map(pidOf);
    const dataOf = (node: string) => join(nodeOf(clusters, id, node).folder, 'data');

    it('keeps its process and its data when its etcd is gone', async () => {
      await clusters.onData(id, 'n1', 'keepCopy');
      await rm(binary);
      const port = await findPorts(nodeOf(clusters, id, 'n3').peerPort + 1, {
        count: 2,
        reserved: new Map(),
      });
      const actions = [
        () => clusters.replaceNode(id, 'n1'),
        () => clusters.restartNode(id, 'n1'),
        () => clusters.onData(id, 'n1', 'useCopy'),
        () => clusters.moveNode(id, 'n1', port),
        () => clusters.addNode(id, true),
        () => clusters.recoverFrom(id, 'n1'),
      ];
      for (const action of actions) {
        await expect(action()).rejects.toMatchObject({ code: 'ETCD_GONE' });
        expect(pids()).toEqual(before);
      }
      expect(existsSync(dataOf('n1'))).toBe(true);
      await clusters.stop(id);
    });

    it('runs on when the app closes and its etcd is gone, if it is to keep running', async () => {
      await rm(binary);
      await clusters.setKeepRunning(id, true);
      await fixture.close();
      clusters = await fixture.open();
      expect(pids()).toEqual(before);
      await clusters.stop(id);
    });

    it('runs on when the system has put an etcd at its path that must not have the data', async () => {
      fixture.versions.set(binary, '3.20.0');
      await expect(clusters.restartNode(id, 'n1')).rejects.toMatchObject({ code: 'ETCD_STEPWISE' });
      expect(pids()).toEqual(before);
    });

    it('runs on when the copy that it is to go back to is gone', async () => {
      await clusters.onData(id, 'n1', 'keepCopy');
      await rm(`${dataOf('n1')}-copy`, { recursive: true });
      await expect(clusters.onData(id, 'n1', 'useCopy')).rejects.toMatchObject({ code: 'FILE_UNUSABLE' });
      expect(pids()).toEqual(before);
    });
  },
);
