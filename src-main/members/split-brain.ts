import { isDeepStrictEqual } from 'node:util';
import type { MemberRow } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { status as statusOf } from '../etcd/calls/maintenance';
import { KV } from '../etcd/gen/kv_pb';
import { EtcdChannel } from '../etcd/client/channel';
import type { Credentials } from '../etcd/client/credentials';
import { Lineage } from '../etcd/client/lineage';
import { AdaptiveTimeouts } from '../etcd/adaptive-timeouts';
import type { Clock } from './polling';

/** The least time between two checks. Milliseconds. */
const AGAIN_MS = 2000;

/**
 * Finds members of one cluster ID that follow different leaders, each with a quorum of its own, as after `--force-new-cluster`
 * on one of them, and tells the lineage.
 *
 * Two leaders alone prove nothing, because an old one may not know of the new one yet. But an old leader cannot confirm a
 * linearizable read. So two members are asked who leads, both read, and both must still name the same leaders.
 */
export class SplitBrain implements Disposable {
  #channels: readonly EtcdChannel[] = [];
  #checks = 0;
  #notBefore = -Infinity;

  constructor(
    private readonly credentials: Credentials,
    private readonly clock: Clock,
  ) {}

  /** Starts a check when the rows name different leaders. It costs two connections, a few round trips, and maybe two sign-ins. */
  look(rows: readonly MemberRow[]): void {
    if (this.clock() < this.#notBefore) return;
    const led = rows.filter(({ status, failure }) => failure === null && status?.leader && !status.isLearner);
    const onePerLeader = [...new Map(led.map(({ status, endpoint }) => [status?.leader, endpoint])).values()];
    // Pairs take turns, since one of three leaders may be an old one.
    const [some, other] = [0, 1].map((next) => onePerLeader[(this.#checks + next) % onePerLeader.length]);
    if (some && other && some !== other) void this.#check(some, other);
  }

  dispose(): void {
    for (const channel of this.#channels) channel.dispose();
  }

  async #check(some: string, other: string): Promise<void> {
    this.#checks++;
    this.#notBefore = Infinity;
    const deadlineMs = new AdaptiveTimeouts(this.credentials.roundTripMs).measuringMs;
    // In the connection's lineage, these reads would look like one history that goes back.
    this.#channels = [some, other].map(
      (endpoint) => new EtcdChannel(endpoint, { ...this.credentials, deadlineMs, lineage: new Lineage() }),
    );
    // A member that does not answer proves nothing, and its row says why.
    const isSplit = await haveOwnQuorums(this.#channels).catch(() => false);
    this.dispose();
    this.#notBefore = this.clock() + AGAIN_MS;
    if (isSplit) this.credentials.lineage?.clusterIdentity.split(some, other);
  }
}

async function haveOwnQuorums(channels: readonly EtcdChannel[]): Promise<boolean> {
  const before = await Promise.all(channels.map(viewOf));
  const [some, other] = before.map(({ leader }) => leader);
  if (!some || !other || some === other) return false;
  await Promise.all(channels.map((channel) => channel.user.signInHere()));
  const readers = await Promise.all(channels.map(readerAt));
  // A proxy may have passed the read to another member.
  if (readers.some((reader, index) => reader !== null && reader !== before[index]?.member)) return false;
  return isDeepStrictEqual(before, await Promise.all(channels.map(viewOf)));
}

async function viewOf(channel: EtcdChannel) {
  const { header, leader, raftTerm } = await statusOf(channel);
  return { member: header?.memberId, leader, raftTerm };
}

/** The member that answers a linearizable read; null when the user may not read. etcd checks that after it has asked the quorum. */
async function readerAt(channel: EtcdChannel): Promise<bigint | null> {
  try {
    const { header } = await channel.unary(KV.method.range, { key: Uint8Array.of(0), countOnly: true });
    return header?.memberId ?? 0n;
  } catch (error) {
    if (isFailure(error) && error.code === 'PERMISSION_DENIED') return null;
    throw error;
  }
}
