import { isAccessDenied } from '@shared/contract/base/refusals';
import type { Evidence } from '@shared/contract/doctor';
import { raisedAlarms } from '@shared/contract/members';
import type { Asked, Reads } from '../facts/facts';
import { answered, type Check, eachStatus, levelAt, orFine, seen, started, untold } from './check';

/** How much longer a read through the quorum may take than one from the member's own store. Milliseconds. */
const SLOW_READ_MS = 500;

export const alarms: Check = (facts) => {
  const { members, cluster } = facts;
  const nameOf = (id: string) =>
    members.find(({ status }) => status?.memberId === id)?.name ??
    cluster.list?.find(({ memberId }) => memberId === id)?.name ??
    id;
  const told = members.flatMap(({ status }) => status ?? []);
  // Alarms go through Raft, so one member tells them all.
  if (told.length > 0) {
    const raised = raisedAlarms(told).map(({ kind, memberId }) =>
      seen('critical', kind, { member: nameOf(memberId) }),
    );
    return orFine(facts, raised, seen('ok', 'noAlarm'));
  }
  const revealed = members.flatMap(({ name, row }) =>
    row?.hidden?.alarm ? seen('critical', row.hidden.alarm, { member: name }) : [],
  );
  return revealed.length > 0 ? revealed : eachStatus(facts, () => []);
};

export const hashes: Check = (facts) => {
  if (facts.hashes === 'not-wanted') return 'onRequest';
  if (facts.cluster.health.total === 1 && facts.cluster.health.up === 1) return 'oneMember';
  return answered(facts.hashes, ({ revision: name, hashes: told, isMixed }) => {
    const groups = [...new Set(told.map(({ hash }) => hash))].map((hash) =>
      told.flatMap((each) => (each.hash === hash ? each.name : [])),
    );
    const untried = started(facts).filter(
      (each) => each.isVoter && !told.some((one) => one.name === each.name),
    );
    const judged = groups.flatMap((names) => {
      if (groups.length > 1)
        return isMixed
          ? seen('unknown', 'mixedHash', { names, name })
          : seen('critical', 'otherHash', { names, name });
      return names.length > 1 ? seen('ok', 'sameHash', { names, name }) : [];
    });
    return [...judged, ...untried.map(untold)];
  });
};

export const reads: Check = (facts) =>
  started(facts).flatMap((member) =>
    member.answers ? readsOf(member.name, member.answers.reads) : untold(member),
  );

function readsOf(member: string, { serializable, linearizable }: Reads): Evidence[] {
  const failed = (kind: Evidence['kind'], { failure }: Extract<Asked<number>, { failure: unknown }>) =>
    // These say nothing about the member.
    isAccessDenied(failure.code) || failure.code === 'DIFFERENT_CLUSTERS'
      ? [seen('unknown', 'failed', { failure })]
      : [seen('critical', kind, { member, failure })];
  if ('failure' in serializable) return failed('serializableFails', serializable);
  if (!linearizable) return [];
  if ('failure' in linearizable) return failed('linearizableFails', linearizable);
  const [ms, otherMs] = [linearizable.value, serializable.value];
  return [seen(levelAt(ms - otherMs, SLOW_READ_MS), 'reads', { member, ms, otherMs })];
}
