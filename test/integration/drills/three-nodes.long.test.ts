import { builtIn } from '../../../src-main/drills/built-in';
import { etcdFolders } from '../../support/etcd/etcd';
import { inTurn, testDrill } from './built-in';

/** Where the versions differ: in pre-votes, learners, snapshots and the wording of alarms. */
const ON_EACH = ['cut-off-leader', 'replace-member', 'snapshot-catch-up', 'fill-quota'];

for (const [index, id] of [...builtIn.keys()].entries())
  testDrill(id, 3, ON_EACH.includes(id) ? etcdFolders() : inTurn(index));
