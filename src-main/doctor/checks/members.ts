import type { Evidence } from '@shared/contract/doctor';
import { type ListedMember, votersOf } from '@shared/contract/members';
import { listedName } from '@shared/health/members';
import type { Facts, MemberFacts } from '../facts/facts';
import { answered, type Check, eachStatus, seen, started, untold } from './check';

export const reachable: Check = (facts) => {
  const members = started(facts);
  const missing = members.flatMap((member) => (member.isUp ? [] : absence(member)));
  const count = members.length - missing.length;
  if (count === 0) return [seen('critical', 'noMember'), ...missing];
  return [seen('ok', 'answering', { count, total: members.length }), ...missing];
};

function absence(of: MemberFacts): Evidence {
  const { name: member, role, row } = of;
  if (role === 'down') return seen('warning', 'notRunning', { member });
  if (role === 'paused') return seen('warning', 'paused', { member });
  if (role === 'unlisted') return seen('warning', 'unlisted', { member });
  if (!row) return untold(of);
  const { failure } = row;
  return failure ? seen('warning', 'silent', { member, failure }) : seen('warning', 'noAnswer', { member });
}

export const leader: Check = (facts) => {
  const { health, clusters } = facts.cluster;
  if (health.up === 0) return [];
  if (clusters) return [seen('unknown', 'otherClusters', { count: clusters.length })];
  if (health.isLeaderHidden || health.vacancy === 'unknown') return eachStatus(facts, () => []);
  const known = health.leader;
  if (!known) return [seen('critical', 'noLeader')];
  const apart = facts.members.flatMap(({ name: member, status, role }) => {
    if (role === 'candidate') return seen('critical', 'leaderless', { member });
    if (!status || status.leader === known.memberId) return [];
    return seen('warning', status.leader === null ? 'leaderless' : 'otherLeader', { member });
  });
  return [seen('ok', 'leads', { member: known.name, count: Number(known.term) }), ...apart];
};

export const agreement: Check = (facts) => {
  const { clusters } = facts.cluster;
  if (clusters) return [seen('critical', 'otherClusters', { count: clusters.length })];
  const lists = facts.members.flatMap(({ name, answers }) =>
    answers?.list && 'value' in answers.list ? { name, ids: answers.list.value } : [],
  );
  const gaps = started(facts).flatMap((member) =>
    member.answers ? answered(member.answers.list, () => []) : untold(member),
  );
  if (new Set(lists.map(({ ids }) => ids.join())).size > 1)
    return lists.map(({ name, ids }) => seen('critical', 'otherList', { member: name, names: [...ids] }));
  return lists.length === 0 ? gaps : [seen('ok', 'sameCluster'), ...gaps];
};

export const tolerance: Check = (facts) => {
  const { health, clusters } = facts.cluster;
  const { kind, voters: total, up, spare, needed, untold: unasked, isAssumed } = health.quorum;
  if (health.up === 0 || clusters) return [];
  const gaps = () => started(facts).flatMap((member) => (member.status ? [] : untold(member)));
  if (isAssumed && !facts.cluster.list) return gaps();
  // Members that are not asked may be up, so the count is only a lower bound.
  if (spare === 0 && up + unasked > needed && unasked > 0) return gaps();
  if (kind !== 'held')
    return up + unasked >= needed ? gaps() : [seen('critical', 'quorumLost', { count: up, total })];
  if (spare > 0) return [seen('ok', 'spare', { count: spare })];
  if (total > 1) return [seen('warning', 'noSpare', { count: up, total })];
  return [facts.exposed.length === 0 ? seen('ok', 'aloneHere') : seen('warning', 'alone')];
};

export const evenCount: Check = (facts) =>
  ofList(facts, () => {
    const count = votersOf(facts.cluster)?.length ?? 0;
    return [count % 2 === 0 ? seen('warning', 'evenCount', { count }) : seen('ok', 'oddCount', { count })];
  });

export const learners: Check = (facts) =>
  ofList(facts, (list) => noneOf(list, ({ isLearner }) => isLearner, 'learner', 'noLearner'));

export const unstarted: Check = (facts) =>
  ofList(facts, (list) => noneOf(list, ({ name }) => name === '', 'unstarted', 'allStarted'));

function ofList(facts: Facts, judge: (list: readonly ListedMember[]) => Evidence[]): Evidence[] {
  const { list, health, isProxied } = facts.cluster;
  return list && health.up > 0 && !isProxied ? judge(list) : eachStatus(facts, () => []);
}

function noneOf(
  list: readonly ListedMember[],
  isOdd: (member: ListedMember) => boolean,
  odd: Evidence['kind'],
  fine: Evidence['kind'],
): Evidence[] {
  const found = list.filter(isOdd).map((each) => seen('warning', odd, { member: listedName(each, list) }));
  return found.length > 0 ? found : [seen('ok', fine)];
}
