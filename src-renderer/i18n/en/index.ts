import actions from './actions';
import changes from './changes';
import connections from './connections';
import contents from './keys/contents';
import drills from './drills';
import etcdctl from './etcdctl';
import failures from './failures';
import history from './history';
import jobs from './jobs';
import keys from './keys';
import leases from './leases';
import local from './local';
import logs from './logs';
import members from './members';
import membership from './membership';
import security from './security';
import patterns from './patterns';
import playground from './playground';
import reasons from './reasons';
import search from './keys/search';
import schemas from './keys/schemas';
import secrets from './secrets';
import selection from './selection';
import settings from './settings';
import shell from './shell';
import subtree from './keys/subtree';
import terminal from './terminal';
import toolchain from './toolchain';
import transfer from './transfer';
import txn from './txn';
import ui from './ui';
import values from './keys/values';
import watch from './watch';
import workload from './workload';
import replay from './replay';
import story from '@shared/story/en';
import timeline from './timeline';
import access from './access';
import guards from './guards';
import routes from './routes';
import storage from './storage';
import usage from './usage';
import backups from './backups';
import snapshots from './snapshots';
import metrics from './metrics';
import doctor from './doctor';
import clients from './clients';
import clusterFiles from './clusterFiles';
import yaml from './yaml';
import checkpoints from './checkpoints';
import snippets from './snippets';
import program from './program';

/** How figures are written, as a BCP 47 tag. */
export const locale = 'en-US';

export const units = { ms: 'ms', s: 's', min: 'min', h: 'h' };

/** What stands between the names of a list. */
export const comma = ', ';

/** All texts of the window, a file for each capability. */
export const texts = {
  shell,
  ui,
  failures,
  actions,
  reasons,
  settings,
  toolchain,
  local,
  members,
  security,
  membership,
  logs,
  keys,
  etcdctl,
  search,
  values,
  secrets,
  schemas,
  subtree,
  changes,
  history,
  selection,
  transfer,
  txn,
  terminal,
  watch,
  leases,
  connections,
  contents,
  jobs,
  workload,
  patterns,
  playground,
  drills,
  story,
  replay,
  timeline,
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
  yaml,
  checkpoints,
  snippets,
  program,
};
