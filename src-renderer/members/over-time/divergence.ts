import { type MembersState, onePerMember } from '@shared/contract/members';

/** Members that have applied the same Raft entries but are at different revisions, so their data differs. */
export interface Divergence {
  readonly index: string;
  readonly members: readonly { readonly name: string; readonly revision: string }[];
  /** The time of the latest of these answers. Milliseconds. */
  readonly at: number;
  /** etcd does not read the index and the revision together, so each member must give the same answer twice. */
  readonly isConfirmed: boolean;
}

/** Members cannot be compared in the middle of a write. The last result holds this long. Milliseconds. */
const HOLDS_MS = 10_000;

/** What is known after another state of the members. Detection needs two polls with no write between them. */
export function nextDivergence(before: Divergence | null, state: MembersState | null): Divergence | null {
  if (!state?.leader || state.clusters || state.isProxied) return null;
  const { term } = state.leader;
  const answers = state.rows.flatMap(({ name, status, failure, isUnlisted, at }) =>
    status?.revision && status.raftTerm === term && at && !failure && !isUnlisted
      ? { ...status, name, revision: status.revision, at: Date.parse(at) }
      : [],
  );
  if (new Set(answers.map(({ revision }) => revision)).size < 2) return null;
  const at = Math.max(...answers.map((each) => each.at));
  const index = answers[0]?.raftIndex;
  if (!index || answers.some((each) => each.raftIndex !== index || each.raftAppliedIndex !== index))
    return before && at - before.at < HOLDS_MS ? before : null;

  const members = onePerMember(answers).map(({ name, revision }) => ({ name, revision }));
  const isSame = before?.index === index && JSON.stringify(before.members) === JSON.stringify(members);
  if (isSame && answers.some((each) => each.at <= before.at)) return before;
  return { index, members, at, isConfirmed: isSame || before?.isConfirmed === true };
}
