import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ConnectionDraft, ConnectionTest } from '@shared/contract/connections';
import { silentLog } from '../../src-main/base/log';
import { EndpointTest } from '../../src-main/connections/endpoint-test';
import { RemoteConnections } from '../../src-main/connections/remotes';
import { cleanEnv } from './etcd/clean-env';
import { type EtcdFolder, firstEtcd } from './etcd/etcd';
import { kept } from './for-test';
import type { TestSshd } from './routes/sshd';
import { until } from './until';

/** Remote connections in a folder of their own, which is also their home and trusts these SSH hosts. All ends with the test. */
export function routedConnections(...hosts: readonly TestSshd[]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-routed-'));
  kept({ dispose: () => rmSync(folder, { recursive: true }) });
  for (const host of hosts) host.trustIn(folder);
  const logged: string[] = [];
  const note = (message: string, fields?: object) => void logged.push(`${message} ${JSON.stringify(fields)}`);
  const log = { ...silentLog, info: note, warn: note, error: note };
  const remotes = kept(
    new RemoteConnections({
      dataFolder: folder,
      environment: { HOME: folder, PATH: process.env['PATH'] },
      secrets: null,
      intervalMs: () => 250,
      etcdctl: () => Promise.resolve(null),
      log,
    }),
  );
  return {
    remotes,
    /** The last state of "Test". */
    tested(draft: ConnectionDraft, id: string | null = null): Promise<ConnectionTest> {
      const { state } = kept(new EndpointTest(remotes.trialOf(id, draft), log));
      return until('the test is done', () => state.value.done && state.value);
    },
    /** What etcdctl prints with the variables of the connection's terminal. */
    async etcdctl(id: string, args: readonly string[], etcd: EtcdFolder = firstEtcd()): Promise<string> {
      const env = { ...cleanEnv(), ...(await remotes.shell(id, null)).env };
      return (await promisify(execFile)(join(etcd.folder, 'etcdctl'), args, { env })).stdout;
    },
    /** All that was logged, written to the data folder or published. */
    traces(): string {
      const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
      const files = entries.filter((each) => each.isFile());
      const texts = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
      return [...logged, ...texts, JSON.stringify(remotes.state.value)].join('\n');
    },
  };
}
