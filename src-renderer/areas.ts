import { connectionsArea } from './areas/connections/area';
import { drillsArea } from './areas/drills/area';
import { etcdctlArea } from './areas/etcdctl/area';
import { keysArea } from './areas/keys/area';
import { leasesArea } from './areas/leases/area';
import { localArea } from './areas/local/area';
import { logsArea } from './areas/logs/area';
import { membersArea } from './areas/members/area';
import { patternsArea } from './areas/patterns/area';
import { settingsArea } from './areas/settings/area';
import { terminalArea } from './areas/terminal/area';
import { watchArea } from './areas/watch/area';
import type { Area } from './navigation/area';
import { workloadArea } from './areas/workload/area';
import { timelineArea } from './areas/timeline/area';
import { accessArea } from './areas/access/area';
import { guardsArea } from './areas/guards/area';
import { storageArea } from './areas/storage/area';
import { usageArea } from './areas/usage/area';
import { backupsArea } from './areas/backups/area';
import { snapshotsArea } from './areas/snapshots/area';
import { metricsArea } from './areas/metrics/area';
import { doctorArea } from './areas/doctor/area';
import { clientsArea } from './areas/clients/area';
import { clusterFilesArea } from './areas/cluster-files/area';
import { checkpointsArea } from './areas/checkpoints/area';
import { snippetsArea } from './areas/snippets/area';

/** Every area, in the order of the rail and of the dock. This list is all the window knows about the areas. */
export const areas: readonly Area[] = [
  membersArea,
  localArea,
  connectionsArea,
  keysArea,
  watchArea,
  leasesArea,
  patternsArea,
  accessArea,
  settingsArea,
  terminalArea,
  logsArea,
  etcdctlArea,
  workloadArea,
  drillsArea,
  timelineArea,
  guardsArea,
  storageArea,
  usageArea,
  backupsArea,
  snapshotsArea,
  metricsArea,
  doctorArea,
  clientsArea,
  clusterFilesArea,
  checkpointsArea,
  snippetsArea,
];
