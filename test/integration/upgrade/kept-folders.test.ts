import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { databaseOf } from '../../../src-main/local/data/stored-versions';
import { forTest } from '../../support/for-test';
import { LocalFixture, nodeOf, nodeState, plan, startedCluster } from '../../support/local-clusters';

it('the data that a restore keeps is listed, and can be deleted unless a restore runs', async () => {
  const clusters = await (await forTest(LocalFixture.make())).open();
  const id = await startedCluster(clusters, plan(1));
  expect(await clusters.keptFolders(id)).toEqual([]);
  await clusters.stop(id);
  const data = join(nodeOf(clusters, id, 'n1').folder, 'data');
  await clusters.restore(id, databaseOf(data));
  const [{ folder = '', path = '', size = 0, keptAt = '' } = {}] = await clusters.keptFolders(id);
  expect(size).toBeGreaterThan(10_000);
  expect(Date.parse(keptAt)).not.toBeNaN();

  const restored = clusters.restore(id, databaseOf(path));
  await expect(clusters.deleteKept(id, 'n1', folder)).rejects.toMatchObject({ code: 'BUSY' });
  await restored;
  for (const other of ['data', '..', `${folder}/../data`])
    await expect(clusters.deleteKept(id, 'n1', other)).rejects.toMatchObject({ code: 'NOT_FOUND' });

  await clusters.deleteKept(id, 'n1', folder);
  expect([existsSync(path), existsSync(data)]).toEqual([false, true]);
  expect(await clusters.keptFolders(id)).toHaveLength(1);
  await nodeState(clusters, id, 'n1', 'up');
});
