import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRouterClient } from '@orpc/server';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { PlanRequest, ReadyPlan } from '@shared/contract/changes';
import { Failure } from '../../../src-main/base/failure';
import { silentLog } from '../../../src-main/base/log';
import { changesArea } from '../../../src-main/changes/area';
import { DirectWrites } from '../../../src-main/changes/direct-writes';
import { Journal } from '../../../src-main/changes/journal/journal';
import type { EtcdClient } from '../../../src-main/etcd/client/client';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { Jobs } from '../../../src-main/jobs/jobs';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { Sources } from '../../../src-main/sources/sources';
import { Transfers } from '../../../src-main/sources/transfers';
import { until } from '../until';
import { contentsNeeds } from './needs';

const WITHIN_MS = 120_000;

/** The change set for some clients, with its files in a temporary folder. */
export function openChanges(
  clientOf: (connection: ConnectionRef) => EtcdClient,
  jobs = new Jobs({ log: silentLog }),
) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-changes-'));
  const needs = contentsNeeds(clientOf, jobs);
  const journal = new Journal(join(folder, 'changes'), silentLog);
  const sources = new Sources(new Transfers(join(folder, 'transfer')), needs.connections);
  const area = changesArea(
    { ...needs, journal, sources, commands: new CommandLog() },
    implementer(silentLog).changes,
  );
  const changes = createRouterClient(area.router, callContext());

  async function endOf({ job }: { readonly job: string }) {
    const ended = () =>
      jobs.state.value.jobs.find(({ id, status }) => id === job && status.state !== 'running');
    return (await until('the job has ended', ended, { deadlineMs: WITHIN_MS })).status;
  }

  /** Plans a change, and starts its job after `review`. Throws the failure of its plan. */
  async function start(request: PlanRequest, review?: (plan: ReadyPlan) => unknown) {
    for await (const state of await changes.plan(request)) {
      if (state.phase === 'failed') throw new Failure(state.failure.code, state.failure.data);
      if (state.phase !== 'ready') continue;
      await review?.(state);
      return await changes.apply({ plan: state.plan });
    }
    throw new Error('The plan has ended.');
  }

  return {
    writer: new DirectWrites(journal, clientOf),
    journal,
    start,
    endOf,
    /** As `start`, and returns how the job ended. */
    apply: async (...how: Parameters<typeof start>) => endOf(await start(...how)),
    undo: async (change = '') => endOf(await changes.undo({ change })),
    async dispose() {
      await area.dispose();
      journal.dispose();
      rmSync(folder, { recursive: true });
    },
  };
}

/** The request of "Duplicate folder…" that overwrites nothing. */
export function copyOf(from: string, to: string, source: ConnectionRef, target = source): PlanRequest {
  return {
    kind: 'copy',
    source: { kind: 'connection', connection: source, prefix: Buffer.from(from) },
    target: { connection: target, prefix: Buffer.from(to) },
    collisions: 'skip',
    keepLeases: false,
  };
}
