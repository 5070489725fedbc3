import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { defaultTuning } from '@shared/contract/local';
import { beforeEach, describe, expect, it } from 'vitest';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { findPorts } from '../../src-main/local/process/ports';
import { forTest } from '../support/for-test';
import { allNodes, clusterOf, LocalFixture, nodeOf, plan, startedCluster } from '../support/local-clusters';
import { until } from '../support/until';

describe('a local cluster with changes that Quorate would not make', () => {
  const tuning = { ...defaultTuning, heartbeatMs: 20, electionMs: 200 };
  let fixture: LocalFixture;
  let clusters: LocalClusters;
  let id: string;
  beforeEach(async () => {
    fixture = await forTest(LocalFixture.make());
    clusters = await fixture.open();
    id = await startedCluster(clusters, plan(1, { tuning }));
  });

  const etcdctl = (...args: string[]) => fixture.etcdctl(clusterOf(clusters, id), ...args);
  const recordFile = () => join(fixture.folder, id, 'cluster.json');
  const n1 = () => nodeOf(clusters, id, 'n1');
  const untilListed = () =>
    until('the members know its port', async () =>
      (await etcdctl('member', 'list')).includes(`:${n1().peerPort},`),
    );
  async function move(): Promise<void> {
    await clusters.moveNode(id, 'n1', await findPorts(n1().peerPort + 1, { count: 2, reserved: new Map() }));
    await allNodes(clusters, id, 'up');
    await untilListed();
  }
  async function reopenWith(record: string): Promise<void> {
    await fixture.close();
    await writeFile(recordFile(), record);
    clusters = await fixture.open();
  }

  it('keeps a peer URL from `etcdctl member update` at a start, and loses it only to a move', async () => {
    const url = `http://localhost:${n1().peerPort}`;
    const [member = ''] = (await etcdctl('member', 'list')).split(',');
    await etcdctl('member', 'update', member, `--peer-urls=${url}`);
    await clusters.restartNode(id, 'n1');
    await allNodes(clusters, id, 'up');
    await clusters.observer(id).refresh();
    // An update that was proposed at the start is applied before this write.
    await etcdctl('put', 'key', 'value');
    expect(await etcdctl('member', 'list')).toContain(url);
    await move();
  });

  it('takes a node back to the ports in a record from before its move', async () => {
    const [record, { peerPort }] = [await readFile(recordFile(), 'utf8'), n1()];
    await move();
    await reopenWith(record);
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
    await untilListed();
    expect(n1().peerPort).toBe(peerPort);
  });

  it('opens with a saved flag that is refused, and starts once that is removed', async () => {
    const flag = '--force-new-cluster';
    const record = await readFile(recordFile(), 'utf8');
    await reopenWith(record.replace('"extraFlags": []', `"extraFlags": ["${flag}"]`));
    const refusal = { code: 'FLAG_REFUSED', data: { flag } };
    await expect(clusters.start(id)).rejects.toMatchObject(refusal);
    await expect(clusters.startNode(id, 'n1')).rejects.toMatchObject(refusal);
    await expect(clusters.recoverFrom(id, 'n1')).rejects.toMatchObject(refusal);
    expect(await fixture.processes()).toEqual([]);
    await clusters.setTuning(id, tuning);
    expect(n1().state.kind).toBe('stopped');
    await clusters.start(id);
    await allNodes(clusters, id, 'up');
  });
});
