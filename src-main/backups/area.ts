import { stat } from 'node:fs/promises';
import { isAbsolute } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { BackupsState } from '@shared/contract/backups';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { isRunning } from '@shared/local/running';
import { Failure } from '../base/failure';
import { withFileFailures } from '../base/files/file-failure';
import { refuseTaken } from '../base/files/private-file';
import { withHome } from '../base/files/typed-path';
import { DisposableStore } from '../base/lifecycle';
import { LiveValue } from '../base/live';
import type { Connections } from '../connections/connections';
import type { Jobs } from '../jobs/jobs';
import type { LocalClusters } from '../local/local-clusters';
import type { Implementer } from '../rpc/implementer';
import type { CallContext } from '../rpc/open-streams';
import { serveLive } from '../rpc/streams';
import type { Backups } from './backups';
import { Scheduler } from './scheduler';

interface AreaNeeds {
  readonly backups: Backups;
  readonly jobs: Pick<Jobs, 'dismiss'>;
  readonly connections: Pick<Connections, 'has'>;
  readonly clusters: Pick<LocalClusters, 'state'>;
}

/** Registers the area of backups and their schedules. */
export function backupsArea(needs: AreaNeeds, os: Implementer['backups']) {
  const { backups, jobs, connections } = needs;
  const { catalogue } = backups;
  const parts = new DisposableStore();
  const scheduler = parts.add(new Scheduler({ backups, jobs, stateOf: (to) => stateOf(to, needs) }));
  const state = new LiveValue(describe(needs, scheduler));
  const publish = () => void (state.value = describe(needs, scheduler));
  for (const source of [catalogue.records, catalogue.missing, scheduler]) parts.add(source.onChange(publish));
  const router = {
    watch: os.watch.handler(({ signal }) => serveLive(state, signal)),
    check: os.check.handler(() => catalogue.check()),
    forget: os.forget.handler(({ input }) => catalogue.forget(input.backup)),
    save: os.save.handler(async ({ input: { connection, target }, context }) => {
      if (target.kind === 'folder') return { job: backups.start(connection, target).id };
      const path = chosenPath(target.path, 'target.path', context);
      await refuseTaken(path, target.existing);
      return { job: backups.start(connection, { ...target, path }).id };
    }),
    remove: os.remove.handler(async ({ input }) => {
      await backups.remove(input.backup);
    }),
    download: os.download.handler(async ({ input, context: { downloads } }) => {
      if (!downloads)
        throw new Failure('UNSUPPORTED_HERE', { action: 'choose-file', platform: process.platform });
      const { path } = await backups.find(input.backup);
      return { url: downloads.offer(path) };
    }),
    schedule: os.schedule.handler(async ({ input: { connection, settings }, context }) => {
      if (!connections.has(connection)) throw new Failure('NOT_FOUND', { what: 'connection', name: '' });
      const to = presentOf(connection);
      const before = scheduler.schedules.find((each) => isDeepStrictEqual(each.connection, to))?.folder;
      const typed = settings?.folder ?? null;
      const folder = typed === null || typed === before ? typed : await chosenFolder(typed, context);
      scheduler.set(to, settings && { ...settings, folder });
    }),
    runSchedule: os.runSchedule.handler(({ input }) => scheduler.run(presentOf(input.connection))),
    dismissMissed: os.dismissMissed.handler(({ input }) =>
      scheduler.dismissMissed(presentOf(input.connection)),
    ),
  };
  return { router, retain: publish, dispose: () => parts.dispose() };
}

function describe({ backups: { catalogue }, connections }: AreaNeeds, scheduler: Scheduler): BackupsState {
  const listed = catalogue.records.value.backups.map((backup) => ({
    ...backup,
    isMissing: catalogue.missing.value.has(backup.id),
    isOrphan: !backup.connection || !connections.has(backup.connection),
  }));
  const { folder, problem } = catalogue;
  return { folder, backups: listed.toReversed(), schedules: scheduler.schedules, problem };
}

function stateOf(to: ConnectionRef, { connections, clusters }: AreaNeeds): 'ready' | 'stopped' | 'gone' {
  if (!connections.has(to)) return 'gone';
  if (to.kind === 'remote') return 'ready';
  return clusters.state.value.clusters.some((each) => each.id === to.cluster && isRunning(each))
    ? 'ready'
    : 'stopped';
}

function chosenPath(typed: string, field: string, context: CallContext): string {
  // A browser may be on another machine, and must not replace the files of this one.
  if (context.audienceUrl !== undefined)
    throw new Failure('UNSUPPORTED_HERE', { action: 'choose-file', platform: 'serve' });
  const path = withHome(typed);
  if (!isAbsolute(path))
    throw new Failure('BAD_INPUT', { field, reason: { kind: 'refused', received: typed } });
  return path;
}

async function chosenFolder(typed: string, context: CallContext): Promise<string> {
  const path = chosenPath(typed, 'settings.folder', context);
  const found = await withFileFailures(path, 'open', () => stat(path));
  if (!found.isDirectory()) throw new Failure('PATH_TAKEN', { path });
  return path;
}
