import { isDataGone } from '@shared/local/running';
import { t } from '../../i18n/text';
import { isUnasked, stateWord, type MemberView } from '../../members/nodes';
import { serves } from '@shared/contract/health';
import { formatNumber, formatShort } from '../../words/format';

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

/**
 * The line below the headline, in parts of which the last matters most: that it is cut off, or a term other than the
 * cluster's, or its index and how far that is behind the leader's. Empty while nothing of this is known.
 */
export function figuresOf(view: MemberView, members: readonly MemberView[]): readonly string[] {
  if (view.role === 'unstarted') return view.isVoter ? [] : [t('members.role.learner')];
  if (view.isNamedLeader) return [t('membership.unasked.leader')];
  if (view.role === 'unknown')
    return [t(view.isVoter ? 'membership.unasked.word' : 'membership.unasked.learner')];
  if (view.node?.state.kind === 'stopping') return [t('members.state.stopping')];
  if (view.node && isDataGone(view.node.state)) return [];
  if (view.isCutOff && view.role !== 'cutoff') return [t('members.role.cutoff')];
  if (isOtherTerm(view, termOf(members)))
    return [t('members.ring.nodeTerm', { term: formatNumber(view.term ?? '') })];
  const known = view.row?.status?.raftIndex;
  if (view.behind && known) {
    const behind = t('members.ring.behind', { n: formatShort(view.behind) });
    return [t('members.ring.indexAnd', { index: formatNumber(known) }), behind];
  }
  // Members answer at different times, and a leader has committed all that its followers have.
  const isLed = ({ role, term }: MemberView) => view.role === 'leader' && serves(role) && term === view.term;
  const index = highest([view, ...members.filter(isLed)].map(indexOf));
  if (index === null) return [];
  const said = { index: formatNumber(index) };
  // One that hears no leader has all that was written only by chance.
  return view.behind === 0n && serves(view.role) && !differsFromLeader(view, members)
    ? [t('members.ring.indexAnd', said), t('members.ring.inSync')]
    : [t('members.ring.index', said)];
}

/** Whether it has applied the same entries as the leader, but is at a different revision. */
function differsFromLeader({ row }: MemberView, members: readonly MemberView[]): boolean {
  const [own, leader] = [row?.status, members.find(({ role }) => role === 'leader')?.row?.status];
  return own?.raftAppliedIndex === leader?.raftAppliedIndex && own?.revision !== leader?.revision;
}
