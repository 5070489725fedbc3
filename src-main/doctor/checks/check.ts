import type { Evidence, Level, SkipReason } from '@shared/contract/doctor';
import { keepsStatus, type MemberStatus } from '@shared/contract/members';
import type { Asked, Facts, MemberFacts } from '../facts/facts';

/** What a check has seen, or why it does not apply. Seeing nothing counts as "could not check". */
export type Verdict = readonly Evidence[] | SkipReason;

/** A pure function of the facts. */
export type Check = (facts: Facts) => Verdict;

type Figures = Omit<Evidence, 'level' | 'kind'>;

export function seen(level: Level, kind: Evidence['kind'], figures: Figures = {}): Evidence {
  return { level, kind, ...figures };
}

/** The level of a figure that is bad from `warning` on, and from `critical` on. */
export function levelAt(value: number, warning: number, critical = Infinity): Level {
  return value >= critical ? 'critical' : value >= warning ? 'warning' : 'ok';
}

/** The members that have run. One that never started is a finding of its own. */
export function started({ members }: Facts): readonly MemberFacts[] {
  return members.filter(({ role }) => role !== 'unstarted');
}

/** Why a member tells nothing. */
export function untold({ name: member, row }: MemberFacts): Evidence {
  if (!row) return seen('unknown', 'notAsked', { member });
  return seen('unknown', keepsStatus(row) ? 'hidesStatus' : 'noAnswer', { member });
}

/** Whether the evidence says only that a member is down, which is a finding of its own. */
export function isAbsence({ members }: Facts, { level, kind, member }: Evidence): boolean {
  return (
    level === 'unknown' && kind === 'noAnswer' && members.some(({ name, isUp }) => name === member && !isUp)
  );
}

/** Judges the status of each member. One that tells none is unknown. */
export function eachStatus(
  facts: Facts,
  judge: (status: MemberStatus, member: MemberFacts) => Evidence | readonly Evidence[],
): Evidence[] {
  return started(facts).flatMap((member) => (member.status ? judge(member.status, member) : untold(member)));
}

/** Judges an answer. One that is missing is unknown. */
export function answered<T>(
  asked: Asked<T> | null,
  judge: (value: T) => readonly Evidence[],
): readonly Evidence[] {
  if (!asked) return [];
  return 'value' in asked ? judge(asked.value) : [seen('unknown', 'failed', { failure: asked.failure })];
}

/** The evidence, and `fine` if there is none and any member has told its status. */
export function orFine(facts: Facts, found: readonly Evidence[], fine: Evidence): readonly Evidence[] {
  return found.length > 0 || !facts.members.some(({ status }) => status) ? found : [fine];
}
