import { ChildProcess } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { NodeLog } from '../../src-main/logs/node-log';
import { forTest } from '../support/for-test';
import { clusterOf, leader, LocalFixture, nodeOf, plan, startedCluster } from '../support/local-clusters';
import { pretendPlatform } from '../support/other-system';

it('on Windows, where a stop is a kill, the leader hands over first, and its log is polled no longer', async () => {
  const fixture = await forTest(LocalFixture.make());
  const clusters = await fixture.open();
  const id = await startedCluster(clusters, plan(3));
  const first = await leader(clusters, id);
  pretendPlatform('win32');
  const kill = vi.spyOn(ChildProcess.prototype, 'kill').mockImplementation(function (this: ChildProcess) {
    return this.pid !== undefined && process.kill(this.pid, 'SIGKILL');
  });
  const expectLines = vi.spyOn(NodeLog.prototype, 'expectLines');
  onTestFinished(() => [kill, expectLines].forEach((spy) => spy.mockRestore()));

  await clusters.stopNode(id, first);
  const stopped = nodeOf(clusters, id, first);
  expect(stopped.state).toEqual({ kind: 'stopped' });
  expect(await readFile(stopped.logFile, 'utf8')).toContain('starts to transfer leadership');
  const { calls, contexts } = expectLines.mock;
  const isPolled = (name: string) => calls[contexts.lastIndexOf(clusters.log(id, name))]?.[0];
  for (const { name } of clusterOf(clusters, id).nodes) expect(isPolled(name)).toBe(name !== first);
  await leader(clusters, id, first);
});
