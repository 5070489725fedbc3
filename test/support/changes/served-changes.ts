import { setMaxListeners } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRouterClient } from '@orpc/server';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type PlanRequest, type ReadyPlan, rowKinds } from '@shared/contract/changes';
import type { ConnectionSpec } from '@shared/contract/connections';
import { Failure } from '../../../src-main/base/failure';
import { silentLog as log } from '../../../src-main/base/log';
import { changesArea } from '../../../src-main/changes/area';
import { DirectWrites } from '../../../src-main/changes/direct-writes';
import { type Budget, Journal } from '../../../src-main/changes/journal/journal';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { Sources } from '../../../src-main/sources/sources';
import { Values } from '../../../src-main/values/values';
import { launcher } from '../launcher';
import { until } from '../until';
import { other } from './requests';

interface Options extends Partial<Pick<ConnectionSpec, 'user' | 'access'>> {
  /** The data folder; a temporary one by default. */
  readonly folder?: string;
  readonly budget?: Budget;
  /** The endpoints of the connection `other`. */
  readonly others?: readonly string[];
}

export type ServedChanges = Awaited<ReturnType<typeof serveChanges>>;

/** The area of changes without a transport. */
export async function serveChanges(endpoints: readonly string[], options: Options = {}) {
  const {
    user = null,
    access = 'read-write',
    folder = mkdtempSync(join(tmpdir(), 'quorate-test-changes-')),
  } = options;
  const client = new EtcdClient({
    endpoints,
    log,
    credentials: openCredentials({ user, tls: null, access }),
  });
  const otherClient = new EtcdClient({ endpoints: options.others ?? [], log });
  const connections = {
    client: (ref: ConnectionRef) => (ref.kind === 'remote' && ref.id === other.id ? otherClient : client),
    spec: () => Promise.resolve({ endpoints, tls: null, user, access }),
  };
  const [jobs, commands] = [new Jobs({ log }), new CommandLog()];
  const journal = new Journal(join(folder, 'changes'), log, options.budget);
  const sources = await Sources.open(join(folder, 'transfer'), connections);
  const values = new Values({ launcher, messageOf: () => null });
  const area = changesArea(
    { connections, sources, journal, jobs, commands, values, log },
    implementer(log).changes,
  );
  const changes = createRouterClient(area.router, callContext());
  const abort = new AbortController();
  const { signal } = abort;
  setMaxListeners(0, signal);

  /** Opens a plan and waits until it is ready. Throws its failure. */
  async function plan(request: PlanRequest) {
    const states = await changes.plan(request, { signal });
    async function next(): Promise<ReadyPlan> {
      for (;;) {
        const { value, done } = await states.next();
        if (done) throw new Error('The plan was closed');
        if (value.phase === 'failed') throw new Failure(value.failure.code, value.failure.data);
        if (value.phase === 'ready' && value.writing) return value;
      }
    }
    return { ...(await next()), next, close: () => states.return(undefined) };
  }

  /** Waits for the end of a job, and returns its status with the change's ID. */
  async function ended({ job, change }: { job: string; change: string }) {
    const status = await until(
      'the job has ended',
      () => jobs.state.value.jobs.find(({ id, status }) => id === job && status.state !== 'running')?.status,
      { everyMs: 2, deadlineMs: 90_000 },
    );
    return { ...status, change };
  }

  const apply = async (ready: { plan: string }) => ended(await changes.apply({ plan: ready.plan }));

  return {
    ...{ changes, client, otherClient, jobs, journal, commands, folder, plan, ended, apply },
    writer: new DirectWrites(journal, connections.client),
    /** Plans a request and applies it. */
    async run(request: PlanRequest) {
      const ready = await plan(request);
      return { ...(await apply(ready).finally(ready.close)), writing: ready.writing };
    },
    undo: async (change: string) => ended(await changes.undo({ change })),
    async rows(ready: { plan: string }) {
      const first = await (
        await changes.rows.open({ plan: ready.plan, kinds: [...rowKinds] }, { signal })
      ).next();
      return (await changes.rows.rows({ view: first.done ? '' : first.value.view, from: 0, to: 500 })).rows;
    },
    async dispose() {
      abort.abort();
      await jobs.dispose();
      await area.dispose();
      journal.dispose();
      await values.dispose();
      client.dispose();
      otherClient.dispose();
      if (!options.folder) rmSync(folder, { recursive: true, force: true });
    },
  };
}
