import type { Loss } from '../contract/health';
import { type LinkFault, reachedBy } from '../contract/links';
import type { Cluster } from '../contract/local';
import type { LocalMember } from './members';

/** A node that is gone or a fault of the links, which began between two times. `loss` is null when its time or node is not known. */
interface Failure {
  readonly earliest: number;
  readonly latest: number;
  readonly loss: Loss | null;
  readonly gone?: string;
  readonly fault?: LinkFault;
}

/**
 * The failure that left the last leader, or all voters, without a quorum of `needed`: of everything that is wrong now, the first
 * that was one too many. null when that is not known, or when they have a quorum.
 */
export function lossOfQuorum(
  { faults }: Cluster,
  voters: readonly LocalMember[],
  needed: number,
  lastLeader: string | null,
  whose: 'leader' | 'all',
): Loss | null {
  const ends = voters.flatMap((voter) => endOf(voter) ?? []);
  const left = (after: readonly Failure[]) =>
    voters.map(({ name }) => name).filter((name) => after.every(({ gone }) => gone !== name));
  const cuts = faults.map(({ fault, at }): Failure => {
    const node = fault.kind === 'cut-off' ? fault.node : left(ends).find((name) => name === lastLeader);
    return { ...exactly(at), fault, loss: node === undefined ? null : { node, how: 'cut-off', at } };
  });
  const canLead = (after: readonly Failure[]) => {
    const broken = after.flatMap(({ fault }) => fault ?? []);
    return [...reachedBy(broken, left(after))].some(
      ([name, reached]) => (whose === 'all' || name === lastLeader) && reached.length >= needed,
    );
  };
  const fatal = (time: 'earliest' | 'latest') =>
    [...ends, ...cuts]
      .sort((a, b) => a[time] - b[time])
      .find((_, index, inOrder) => !canLead(inOrder.slice(0, index + 1)));
  const failure = fatal('earliest');
  return canLead([]) && failure === fatal('latest') ? (failure?.loss ?? null) : null;
}

function exactly(at: string): Pick<Failure, 'earliest' | 'latest'> {
  return { earliest: Date.parse(at), latest: Date.parse(at) };
}

function endOf({ name: gone, node: { state } }: LocalMember): Failure | null {
  const known = (how: Loss['how'], at: string) => ({ gone, ...exactly(at), loss: { node: gone, how, at } });
  const unseen = (latest: number) => ({ gone, earliest: -Infinity, latest, loss: null });
  if (state.kind === 'crashed') return known(state.byUs ? 'killed' : 'crashed', state.at);
  if (state.kind === 'exited')
    return state.how === 'missed' ? unseen(Date.parse(state.at)) : known('crashed', state.at);
  if (state.kind === 'paused') return known('paused', state.since);
  if (state.kind === 'stopping') return known('stopped', state.since);
  return 'pid' in state ? null : unseen(Infinity);
}
