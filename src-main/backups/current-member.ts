import { alarmIn } from '@shared/contract/members';
import { Failure } from '../base/failure';
import { status } from '../etcd/calls/maintenance';
import type { EtcdChannel } from '../etcd/client/channel';
import type { EtcdClient } from '../etcd/client/client';
import { KV } from '../etcd/gen/kv_pb';
import type { StatusResponse } from '../etcd/gen/maintenance_pb';
import { hexId } from '../etcd/ids';

export interface ChosenMember {
  readonly channel: EtcdChannel;
  /** Null when it hides its status. */
  readonly status: StatusResponse | null;
  /** Whether a quorum confirmed that it has every write acknowledged so far. */
  readonly isCurrent: boolean;
}

type Candidate = Omit<ChosenMember, 'isCurrent'>;

/** On a link without delay, a member that takes longer for its status is passed over. Milliseconds. */
const STATUS_MS = 2000;
/** Any key will do: the read only makes the member catch up. */
const PROBE = { key: Uint8Array.of(0), countOnly: true };

/**
 * The member to take a snapshot from: the leader, or else one that proves with a linearizable read that it is up to date.
 * Without a quorum it is the one that has applied the most, since that is when a backup is needed. A member with the
 * alarm CORRUPT comes last. Fails as `EtcdClient.pick` when no member tells its status.
 */
export async function currentMember(client: EtcdClient, signal: AbortSignal): Promise<ChosenMember> {
  const deadlineMs = client.limitMs(STATUS_MS);
  const asked = client.endpoints.map(async (endpoint): Promise<Candidate> => {
    const { channel } = client.upstreamAt(endpoint);
    return { channel, status: await status(channel, { signal, deadlineMs }) };
  });
  // A hung follower must not delay the backup.
  const leader = await Promise.any(asked.map(async (each) => confirmedLeader(await each, signal))).catch(
    () => null,
  );
  if (leader) return leader;
  const answered = (await Promise.allSettled(asked)).flatMap((each) => ('value' in each ? each.value : []));
  signal.throwIfAborted();
  const [best = { channel: (await client.pick()).channel, status: null }, ...others] =
    answered.toSorted(byFitness);
  for (const candidate of [best, ...others]) {
    if (await isUpToDate(candidate, signal)) return { ...candidate, isCurrent: true };
  }
  return { ...best, isCurrent: false };
}

async function confirmedLeader(candidate: Candidate, signal: AbortSignal): Promise<ChosenMember> {
  const leads = candidate.status?.leader === candidate.status?.header?.memberId;
  if (leads && (await isUpToDate(candidate, signal))) return { ...candidate, isCurrent: true };
  throw new Failure('NO_LEADER', { endpoint: candidate.channel.endpoint });
}

async function isUpToDate(candidate: Candidate, signal: AbortSignal): Promise<boolean> {
  if (isCorrupt(candidate)) return false;
  const { channel } = candidate;
  const options = { signal, needsLeader: true, deadlineMs: channel.timeouts.callMs(STATUS_MS) };
  return channel.unary(KV.method.range, PROBE, options).then(
    () => true,
    () => false,
  );
}

function byFitness(a: Candidate, b: Candidate): number {
  const applied = (of: Candidate) => of.status?.raftAppliedIndex ?? 0n;
  return Number(isCorrupt(a)) - Number(isCorrupt(b)) || Number(applied(b) - applied(a));
}

function isCorrupt({ status: told }: Candidate): boolean {
  if (!told?.header) return false;
  const own = hexId(told.header.memberId);
  return told.errors.map(alarmIn).some((alarm) => alarm?.kind === 'corrupt' && alarm.memberId === own);
}
