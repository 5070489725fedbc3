import { app } from './app';
import { changes } from './changes';
import { history } from './history';
import { txn } from './txn';
import { connectionFiles } from './connection-files';
import { connections } from './connections';
import { drills } from './drills';
import { etcdctl } from './etcdctl';
import { jobs } from './jobs';
import { keys } from './keys';
import { leases } from './leases';
import { local } from './local';
import { logs } from './logs';
import { members } from './members';
import { patterns } from './patterns';
import { settings } from './settings';
import { sources } from './sources';
import { terminal } from './terminal';
import { toolchain } from './toolchain';
import { values } from './values';
import { watch } from './watch';
import { workload } from './workload';
import { timeline } from './timeline';
import { access } from './access';
import { guards } from './guards';
import { routes } from './routes';
import { storage } from './storage';
import { usage } from './usage';
import { backups } from './backups';
import { snapshots } from './snapshots';
import { metrics } from './metrics';
import { doctor } from './doctor';
import { clients } from './clients';
import { clusterFiles } from './cluster-files';
import { checkpoints } from './checkpoints';
import { snippets } from './snippets';

/** Everything that a window can ask of the engine, over any transport: one entry per area. */
export const contract = {
  app,
  settings,
  toolchain,
  local,
  connections,
  connectionFiles,
  members,
  logs,
  keys,
  sources,
  changes,
  history,
  txn,
  values,
  watch,
  leases,
  etcdctl,
  terminal,
  jobs,
  workload,
  timeline,
  patterns,
  drills,
  access,
  guards,
  routes,
  storage,
  usage,
  backups,
  snapshots,
  metrics,
  doctor,
  clients,
  clusterFiles,
  checkpoints,
  snippets,
};

/** The name of an area, the same on both sides. */
export type AreaName = keyof typeof contract;
