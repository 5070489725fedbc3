import { Failure, isFailure } from '../../base/failure';
import type { NamedMember } from '../../etcd/calls/cluster';
import { status } from '../../etcd/calls/maintenance';
import { hexId } from '../../etcd/ids';
import { EtcdChannel } from '../../etcd/client/channel';
import { endpointAnswered } from '../../etcd/retry-verdict';
import { isElsewhere } from '../node/member-of';
import type { LocalNode } from '../node/node';
import { portIn } from '../process/plan';

/* Members of a local cluster that were added by hand. Quorate does not run them, and asks them only before it changes the members. */

/** Short, because the user waits for the change. Milliseconds. */
const ANSWERS_WITHIN_MS = 2000;

/** Asks a member at its first client URL. `unknown` when that proves nothing: it may be slow, or want a certificate. */
export async function healthOf({ name, clientUrls: [url] }: NamedMember): Promise<'up' | 'down' | 'unknown'> {
  // A member gets its name when it first starts.
  if (name === '') return 'down';
  let channel: EtcdChannel | undefined;
  try {
    channel = new EtcdChannel(url ?? '');
    await status(channel, { deadlineMs: ANSWERS_WITHIN_MS, needsLeader: true });
    return 'up';
  } catch (error) {
    if (!isFailure(error)) throw error;
    if (error.code === 'ENDPOINT_UNREACHABLE' || error.code === 'NO_LEADER') return 'down';
    return channel && endpointAnswered(error) ? 'up' : 'unknown';
  } finally {
    channel?.dispose();
  }
}

/** The failure that names such a member as the one that is not connected. */
export function awayElsewhere({ ID, peerUrls }: NamedMember, cause?: Failure): Failure {
  return new Failure('MEMBER_ELSEWHERE_AWAY', { member: hexId(ID), url: peerUrls[0] ?? '' }, { cause });
}

/** The ports of such members on this machine. They are free while a member is down, but a node that took them would pass for it. */
export function portsElsewhere(members: readonly NamedMember[], nodes: readonly LocalNode[]): number[] {
  return members
    .filter((member) => isElsewhere(member, nodes))
    .flatMap(({ clientUrls, peerUrls }) => [...clientUrls, ...peerUrls])
    .flatMap((url) => portIn(url) ?? []);
}
