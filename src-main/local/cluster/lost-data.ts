import { memberList } from '../../etcd/calls/cluster';
import type { NamedMember } from '../../etcd/calls/cluster';
import { hexId } from '../../etcd/ids';
import { Failure, isFailure } from '../../base/failure';
import { runs } from '../node/until-serving';
import { isNew, missingOf, refuseWithoutData } from '../node/without-data';
import type { LocalNode } from '../node/node';
import { peerUrl } from '../process/plan';

/** How long a member may take to list the members. Milliseconds. */
const LIST_MS = 2000;

/**
 * What a node without data joins when it starts: the members of the running cluster, as `--initial-cluster`, where they
 * list it as added and not started. Null for a node that has its data, or that never had any: it begins with the others.
 * Asks the other nodes of `all`, and only when the node has no data. Throws NODE_DATA_GONE for a node that had
 * data: etcd would start it empty, and several such nodes would build a second history of the same cluster. For the same reason
 * throws NODE_NOT_JOINED for one that is to join the others while none of them lists it.
 */
export async function joinedCluster(node: LocalNode, all: readonly LocalNode[]): Promise<string | null> {
  if (missingOf(node) === null) return null;
  const others = all.filter((each) => each !== node);
  if (isNew(node)) {
    const serving = others.filter(({ serves }) => serves);
    // A voter that was added by hand may be what the others lack for a quorum.
    const asked = serving.length > 0 || node.lives || node.record.joins ? serving : others.filter(runs);
    const lists = await Promise.all(asked.map(listOf));
    const joined = lists.map((list) => initialCluster(list, node, all)).find((each) => each !== null);
    if (joined !== undefined) return joined;
  }
  if (node.record.joins) throw new Failure('NODE_NOT_JOINED', { node: node.name });
  if (node.record.hasData) refuseWithoutData(node, all);
  return null;
}

/** A member that does not answer lists nobody. */
async function listOf(node: LocalNode): Promise<readonly NamedMember[]> {
  const channel = node.openChannel({ deadlineMs: LIST_MS });
  try {
    return await memberList(channel);
  } catch (error) {
    if (isFailure(error)) return [];
    throw error;
  } finally {
    channel.dispose();
  }
}

/** The `--initial-cluster` for a node that the members list without a name, which is one that never started; else null. */
export function initialCluster(
  members: readonly NamedMember[],
  node: Pick<LocalNode, 'name' | 'record'>,
  all: readonly Pick<LocalNode, 'name' | 'record'>[],
): string | null {
  const nodeOf = ({ peerUrls }: NamedMember) => all.find(({ record }) => peerUrls.includes(peerUrl(record)));
  if (!members.some((member) => member.name === '' && nodeOf(member) === node)) return null;
  return members
    .flatMap((member) => {
      // etcd treats entries with the same name as one member, and a member that was added by hand can have any name.
      const name = nodeOf(member)?.name ?? hexId(member.ID);
      return member.peerUrls.map((url) => `${name}=${url}`);
    })
    .join(',');
}
