import { isDataGone } from '@shared/local/running';
import { t } from '../../i18n/text';
import { isUnasked, stateWord, type MemberView } from '../../members/nodes';
import { serves } from '@shared/contract/health';
import { formatBytes, formatMs, formatNumber, formatShort } from '../../words/format';

/** The highest term that any of them reports: the cluster's. null while none reports one. */
export function termOf(members: readonly MemberView[]): string | null {
  return highest(members.map(({ term }) => term));
}

function highest(figures: readonly (string | null)[]): string | null {
  return figures.reduce(
    (max, each) => (each !== null && (max === null || BigInt(each) > BigInt(max)) ? each : max),
    null,
  );
}

function indexOf({ term, row }: MemberView): string | null {
  return term === null || row?.failure ? null : (row?.status?.raftIndex ?? null);
}

/** What matters most about a member: how it went down, else its role. */
export function headlineOf({ role, node }: MemberView): string {
  if (role !== 'down' || !node) return t(`members.role.${role}`);
  const { key, named } = stateWord(node);
  return t(key, named);
}

const isOtherTerm = ({ term }: MemberView, clusterTerm: string | null) =>
  term !== null && term !== clusterTerm;

/** What `figuresOf` counts. */
export function figuresHintOf(view: MemberView, clusterTerm: string | null): string {
  if (isUnasked(view)) return t('membership.unasked.hint');
  return t(isOtherTerm(view, clusterTerm) ? 'members.ring.termHint' : 'members.ring.indexHint');
}

/** What is unusual about a member, and matters more than its index: that it is cut off, for example. */
export function noteOf(view: MemberView, members: readonly MemberView[]): string | null {
  if (view.isNamedLeader) return t('membership.unasked.leader');
  if (isUnasked(view) && !view.isVoter) return t('members.role.learner');
  if (isUnasked(view)) return view.role === 'unknown' ? t('membership.unasked.word') : null;
  if (view.node?.state.kind === 'stopping') return t('members.state.stopping');
  if (hasNoData(view)) return null;
  if (view.isCutOff && view.role !== 'cutoff') return t('members.role.cutoff');
  return isOtherTerm(view, termOf(members))
    ? t('members.ring.nodeTerm', { term: formatNumber(view.term ?? '') })
    : null;
}

const hasNoData = ({ node }: MemberView) => node !== null && isDataGone(node.state);

/**
 * The line below the headline, in parts of which the last matters most: its note, or its index and how far that is behind
 * the leader's. Empty while nothing of this is known.
 */
export function figuresOf(view: MemberView, members: readonly MemberView[]): readonly string[] {
  const note = noteOf(view, members);
  if (note !== null) return [note];
  const { index, lag } = progressOf(view, members);
  if (index === null) return [];
  return lag === null ? [t('members.ring.index', { index })] : [t('members.ring.indexAnd', { index }), lag];
}

/** A figure at the foot of a card. `brief` needs no label; it is null while the figure is not known. */
export interface CardStat {
  readonly label: string;
  readonly value: string;
  readonly brief: string | null;
  readonly hint: string;
  readonly isWarning?: boolean;
}

/** A member's lag (or its index, where it has none), the size of its database, and how long its latest answer took. */
export function statsOf(view: MemberView, members: readonly MemberView[]): readonly CardStat[] {
  const { index, lag } = progressOf(view, members);
  const size = hasNoData(view) ? null : (view.row?.status?.dbSize ?? null);
  const ms = view.role === 'down' || view.row?.failure ? null : (view.row?.roundTripMs ?? null);
  const stat = (label: string, value: string | null, hint: string) => ({
    label,
    value: value ?? '–',
    brief: value,
    hint,
  });
  const indexHint = t('members.ring.indexHint');
  return [
    lag === null && index !== null
      ? { ...stat(t('members.card.index'), index, indexHint), brief: t('members.ring.index', { index }) }
      : { ...stat(t('members.card.lag'), lag, indexHint), isWarning: Boolean(view.behind) },
    stat(t('members.card.size'), size === null ? null : formatBytes(size), t('members.columnHint.dbSize')),
    stat(t('members.card.latency'), ms === null ? null : formatMs(ms), t('members.columnHint.roundTrip')),
  ];
}

/** Its index, and how that compares with the leader's, in words; null for what is not known. */
function progressOf(
  view: MemberView,
  members: readonly MemberView[],
): { readonly index: string | null; readonly lag: string | null } {
  if (isUnasked(view) || hasNoData(view)) return { index: null, lag: null };
  const known = view.row?.status?.raftIndex;
  if (view.behind && known)
    return { index: formatNumber(known), lag: t('members.ring.behind', { n: formatShort(view.behind) }) };
  // Members answer at different times, and a leader has committed all that its followers have.
  const isLed = ({ role, term }: MemberView) => view.role === 'leader' && serves(role) && term === view.term;
  const index = highest([view, ...members.filter(isLed)].map(indexOf));
  if (index === null) return { index, lag: null };
  // One that hears no leader has all that was written only by chance.
  const isInSync =
    view.behind === 0n && serves(view.role) && !view.isCutOff && !differsFromLeader(view, members);
  return { index: formatNumber(index), lag: isInSync ? t('members.ring.inSync') : null };
}

/** Whether it has applied the same entries as the leader, but is at a different revision. */
function differsFromLeader({ row }: MemberView, members: readonly MemberView[]): boolean {
  const [own, leader] = [row?.status, members.find(({ role }) => role === 'leader')?.row?.status];
  return own?.raftAppliedIndex === leader?.raftAppliedIndex && own?.revision !== leader?.revision;
}
