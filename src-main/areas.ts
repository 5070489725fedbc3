import type { AreaName } from '@shared/contract/contract';
import { appArea } from './app/area';
import { changesArea } from './changes/area';
import { historyArea } from './history/area';
import { txnArea } from './txn/area';
import { connectionFilesArea, connectionsArea } from './connections/area';
import { drillsArea } from './drills/area';
import { etcdctlArea } from './etcdctl/area';
import type { EngineServices } from './services';
import { jobsArea } from './jobs/area';
import { keysArea } from './keys/area';
import { leasesArea } from './leases/area';
import { localArea } from './local/area';
import { logsArea } from './logs/area';
import { membersArea } from './members/area';
import { patternsArea } from './patterns/area';
import type { Area, OpenArea } from './rpc/area';
import { type Implementer, implementer } from './rpc/implementer';
import { settingsArea } from './settings/area';
import { sourcesArea } from './sources/area';
import { terminalArea } from './terminal/area';
import { toolchainArea } from './toolchain/area';
import { valuesArea } from './values/area';
import { watchArea } from './watch/area';
import { workloadArea } from './workload/area';
import { timelineArea } from './timeline/area';
import { accessArea } from './access/area';
import { guardsArea } from './guards/area';
import { Locks } from './guards/locks';
import { WriteGuard } from './guards/write-guard';
import { routesArea } from './routes/area';
import { storageArea } from './storage/area';
import { usageArea } from './usage/area';
import { backupsArea } from './backups/area';
import { snapshotsArea } from './snapshots/area';
import { metricsArea } from './metrics/area';
import { doctorArea } from './doctor/area';
import { clientsArea } from './clients/area';
import { clusterFilesArea } from './cluster-files/area';
import { checkpointsArea } from './checkpoints/area';
import { snippetsArea } from './snippets/area';

type AreaServices = EngineServices & { readonly locks: Locks };

/** Every area, by its name in the contract. One line here registers an area with the engine. */
const areas = {
  app: appArea,
  settings: settingsArea,
  toolchain: toolchainArea,
  local: localArea,
  connections: connectionsArea,
  connectionFiles: connectionFilesArea,
  members: membersArea,
  logs: logsArea,
  keys: keysArea,
  sources: sourcesArea,
  changes: changesArea,
  history: historyArea,
  txn: txnArea,
  values: valuesArea,
  watch: watchArea,
  leases: leasesArea,
  etcdctl: etcdctlArea,
  terminal: terminalArea,
  workload: workloadArea,
  timeline: timelineArea,
  patterns: patternsArea,
  drills: drillsArea,
  access: accessArea,
  guards: guardsArea,
  routes: routesArea,
  storage: storageArea,
  usage: usageArea,
  backups: backupsArea,
  snapshots: snapshotsArea,
  metrics: metricsArea,
  doctor: doctorArea,
  clients: clientsArea,
  clusterFiles: clusterFilesArea,
  checkpoints: checkpointsArea,
  snippets: snippetsArea,
  // Opened last and so disposed of first, because jobs use the other areas.
  jobs: jobsArea,
} satisfies { readonly [Name in AreaName]: OpenArea<AreaServices, Name> };

/** The procedures of all areas, for any transport. */
export type EngineRouter = {
  readonly [Name in AreaName]: Awaited<ReturnType<(typeof areas)[Name]>>['router'];
};

/** What a transport serves: all areas in the app, some of them in a test. */
export type ServedRouter = Partial<EngineRouter>;

/**
 * Opens all areas, one after the other. Passes each area that must be disposed of to `opened` at once, so that it
 * is disposed of even when a later area fails to open.
 */
export async function openAreas(
  services: EngineServices,
  opened: (area: Area<unknown>) => void,
): Promise<EngineRouter> {
  const { connections, remotes, log } = services;
  const locks = new Locks(remotes);
  const all: Area<unknown>[] = [];
  const guard = new WriteGuard({ connections, remotes, locks, areas: all });
  remotes.unlockWith((id) => guard.mayWrite(id));
  const os = implementer(log, guard);
  const routers: Partial<Record<AreaName, unknown>> = {};
  for (const name of Object.keys(areas) as AreaName[]) {
    const open = areas[name] as OpenArea<AreaServices, AreaName>;
    const area = await open({ ...services, locks }, os[name]);
    all.push(area);
    opened(area);
    routers[name] = area.router;
  }
  // `os.router` would make the same check, but copy every procedure with all its errors: a tenth of the engine's start.
  return routers as EngineRouter satisfies Parameters<Implementer['router']>[0];
}
