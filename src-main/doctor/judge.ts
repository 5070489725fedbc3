import {
  type CheckId,
  checkIds,
  type Evidence,
  type Finding,
  type HealthReport,
  levels,
  worstOf,
} from '@shared/contract/doctor';
import { type Check, isAbsence, seen } from './checks/check';
import * as data from './checks/data';
import * as members from './checks/members';
import * as raft from './checks/raft';
import * as security from './checks/security';
import * as space from './checks/space';
import * as speed from './checks/speed';
import * as versions from './checks/versions';
import type { Facts } from './facts/facts';

const checks: Readonly<Record<CheckId, Check>> = {
  reachable: members.reachable,
  leader: members.leader,
  agreement: members.agreement,
  tolerance: members.tolerance,
  'even-count': members.evenCount,
  learners: members.learners,
  unstarted: members.unstarted,
  lag: raft.lag,
  apply: raft.apply,
  elections: raft.elections,
  peers: raft.peers,
  alarms: data.alarms,
  hashes: data.hashes,
  reads: data.reads,
  quota: space.quota,
  'free-space': space.freeSpace,
  growth: space.growth,
  compaction: space.compaction,
  prefixes: space.prefixes,
  'log-sync': speed.logSync,
  commit: speed.commit,
  'round-trip': speed.roundTrip,
  'slow-calls': speed.slowCalls,
  'failed-calls': speed.failedCalls,
  'failed-proposals': speed.failedProposals,
  'slow-watchers': speed.slowWatchers,
  'open-files': speed.openFiles,
  certificates: security.certificates,
  'certificate-names': security.certificateNames,
  'mixed-versions': versions.mixedVersions,
  downgrade: versions.downgrade,
  support: versions.support,
  tls: security.tls,
  auth: security.auth,
  roles: security.roles,
};

/** Runs every check on the facts. Each check is either a finding or skipped. */
export function judge(facts: Facts): HealthReport {
  const verdicts = checkIds.map((check) => ({ check, verdict: checks[check](facts) }));
  const findings = verdicts.flatMap(({ check, verdict }) =>
    typeof verdict === 'string' ? [] : findingOf(check, verdict, facts),
  );
  return {
    at: new Date(facts.now).toISOString(),
    versions: versions.versionsOf(facts),
    findings: findings.sort(worstFirst),
    skipped: verdicts.flatMap(({ check, verdict }) =>
      typeof verdict === 'string' ? { check, reason: verdict } : [],
    ),
  };
}

/** The level is that of the members that answer. Those that do not are named last. */
function findingOf(check: CheckId, found: readonly Evidence[], facts: Facts): Finding {
  const absent = found.filter((each) => isAbsence(facts, each));
  const judged = found.filter((each) => !absent.includes(each));
  const level = judged.length === 0 ? 'unknown' : worstOf(judged);
  if (level === 'unknown' && facts.cluster.health.up === 0)
    return { check, level, evidence: [seen('unknown', 'noMember')] };
  const evidence =
    found.length === 0 ? [seen('unknown', 'untold')] : [...judged.toSorted(worstFirst), ...absent];
  return { check, level, evidence };
}

function worstFirst(some: Pick<Finding, 'level'>, other: Pick<Finding, 'level'>): number {
  return levels.indexOf(some.level) - levels.indexOf(other.level);
}
