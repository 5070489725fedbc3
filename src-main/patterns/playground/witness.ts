import type { MembersState } from '@shared/contract/members';
import type { PlayClient, PlaygroundState, Testimony } from '@shared/contract/playground';
import { type Disposable, toDisposable } from '../../base/lifecycle';
import type { Live } from '../../base/live';

/** After an election, clients get this long to renew their leases and to resume their watches. Milliseconds. */
const SETTLE_MS = 3000;
/** On a busy machine they may need longer. They are then looked at again, so often and at this interval in milliseconds. */
const [MAX_LOOKS, LOOK_MS] = [48, 250];

interface Clients extends Pick<PlaygroundState, 'pattern' | 'clients'> {
  /** The lease of the oldest key, which holds. Its client may not have heard that yet. */
  readonly holding: string | null | undefined;
}

/** Tells what a playground's clients saw of each change of etcd's leader, with the new leader's term. */
export function witness(
  members: Live<MembersState>,
  now: () => Clients,
  tell: (testimony: Testimony, term: string) => void,
): Disposable {
  let term = members.value.leader?.term;
  let before: (Clients & { readonly term: string }) | null = null;
  let settling: NodeJS.Timeout | undefined;
  const testify = (present: string, looksLeft: number): void => {
    const testimony = before && before.term !== present && testimonyOf(before, now().clients);
    if (testimony && looksLeft > 0 && (testimony === 'pending' || isEarly(testimony))) {
      settling = setTimeout(() => testify(present, looksLeft - 1), LOOK_MS);
      return;
    }
    before = null;
    if (testimony && testimony !== 'pending') tell(testimony, present);
  };
  const following = members.onChange(() => {
    const present = members.value.leader?.term;
    if (present === term) return;
    if (term !== undefined) before ??= { ...now(), term };
    term = present;
    clearTimeout(settling);
    if (present !== undefined) settling = setTimeout(() => testify(present, MAX_LOOKS), SETTLE_MS);
  });
  return toDisposable(() => {
    clearTimeout(settling);
    return following.dispose();
  });
}

/** Whether clients have not reported yet: apps that are still out of touch, or consumers without a single request. */
function isEarly(testimony: Testimony): boolean {
  if (testimony.pattern === 'config') return testimony.watching < testimony.of;
  return testimony.pattern === 'discovery' && testimony.answered + testimony.failed === 0;
}

/**
 * Only clients that ran at both times count; null when none of them has anything to tell. `pending` while the holder waits for
 * the answer to a renewal, because its lease may still end.
 */
function testimonyOf(
  { pattern, clients, holding }: Clients,
  later: readonly PlayClient[],
): Testimony | 'pending' | null {
  const pairs = clients.flatMap((was) => {
    const is = later.find(({ pid }) => pid === was.pid);
    return is?.condition === 'running' && was.condition === 'running' && was.role !== 'instance'
      ? [{ was: was.belief, is }]
      : [];
  });
  if (pairs.length === 0) return null;
  const grown = (figure: 'answered' | 'failed') =>
    pairs.reduce((sum, { was, is }) => sum + is.belief[figure] - was[figure], 0);
  if (pattern === 'discovery') return { pattern, answered: grown('answered'), failed: grown('failed') };
  if (pattern === 'config')
    return { pattern, watching: pairs.filter(({ is }) => is.belief.isInTouch).length, of: pairs.length };
  const holder = pairs.find(({ was }) => was.lease !== null && was.lease === holding);
  if (!holder) return null;
  const { was, is } = holder;
  const keptLease = is.belief.lease === was.lease && !is.isKeyGone;
  if (keptLease && !is.belief.isInTouch) return 'pending';
  return { pattern, client: is.name, keptLease, stalledMs: is.belief.stalledMs - was.stalledMs };
}
