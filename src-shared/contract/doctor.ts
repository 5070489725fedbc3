import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { procedure } from './base/procedures';
import { metricsProblem } from './metrics';

/** The checks of a health report, in its order. */
export const checkIds = [
  ...(['reachable', 'leader', 'agreement', 'tolerance', 'even-count', 'learners', 'unstarted'] as const),
  ...(['lag', 'apply', 'elections', 'peers', 'alarms', 'hashes', 'reads'] as const),
  ...(['quota', 'free-space', 'growth', 'compaction', 'prefixes'] as const),
  ...(['log-sync', 'commit', 'round-trip', 'slow-calls', 'failed-calls', 'failed-proposals'] as const),
  ...(['slow-watchers', 'open-files', 'certificates', 'certificate-names'] as const),
  ...(['mixed-versions', 'downgrade', 'support', 'tls', 'auth', 'roles'] as const),
] as const;
const checkId = v.picklist(checkIds);
export type CheckId = v.InferOutput<typeof checkId>;

/** From the worst to the best. `unknown`: the check applies, and could not be made. */
export const levels = ['critical', 'warning', 'unknown', 'ok'] as const;
const level = v.picklist(levels);
export type Level = v.InferOutput<typeof level>;

/** The worst of some levels; `ok` of none. */
export function worstOf(found: readonly { readonly level: Level }[]): Level {
  return levels.find((each) => found.some((one) => one.level === each)) ?? 'ok';
}

const evidenceKind = v.picklist([
  ...(['failed', 'noAnswer', 'notAsked', 'hidesStatus', 'noMember', 'noMetrics'] as const),
  ...([
    'answering',
    'silent',
    'notRunning',
    'paused',
    'unlisted',
    'leads',
    'noLeader',
    'leaderless',
  ] as const),
  ...(['otherLeader', 'sameCluster', 'otherClusters', 'otherList', 'spare', 'noSpare', 'alone'] as const),
  ...(['aloneHere', 'quorumLost', 'oddCount', 'evenCount', 'noLearner', 'learner', 'allStarted'] as const),
  ...(['unstarted', 'keepsUp', 'behind', 'unapplied', 'elections', 'peers', 'peersMissing'] as const),
  ...(['mixedHash', 'noAlarm', 'nospace', 'corrupt', 'sameHash', 'otherHash', 'reads'] as const),
  ...(['serializableFails', 'linearizableFails', 'quota', 'noQuota', 'quotaUnknown', 'free'] as const),
  ...([
    'fullIn',
    'fullInDays',
    'assumedQuota',
    'notGrowing',
    'compacted',
    'neverCompacted',
    'largest',
    'busiest',
    'noKeys',
  ] as const),
  ...(['latency', 'latencySinceStart', 'overLimit', 'overLimitSinceStart', 'failedCalls'] as const),
  ...(['failedProposals', 'slowWatchers', 'openFiles', 'serverValid', 'clientValid', 'caValid'] as const),
  ...(['expired', 'noCertificate', 'names', 'nameMissing', 'version', 'noDowngrade', 'downgrade'] as const),
  ...(['supported', 'ended', 'bypass', 'onThisMachine', 'encrypted', 'plain', 'plainPeers'] as const),
  ...(['unverified', 'authOn', 'authOff', 'clientCertificates', 'noWideRole', 'wideRole'] as const),
  ...(['unusedWideRole', 'ownRolesOnly', 'untold'] as const),
  ...(['overAdvisedSinceStart', 'fewFailedCalls', 'catchingUp', 'burst'] as const),
]);

/** One observation. `kind` says what was seen, and the other fields are its figures. None holds a key's value or a secret. */
const evidence = v.object({
  level,
  kind: evidenceKind,
  /** A member's name. */
  member: v.exactOptional(v.string()),
  /** What else it is about: a version, a role, a prefix, a certificate. */
  name: v.exactOptional(v.string()),
  names: v.exactOptional(v.array(v.string())),
  count: v.exactOptional(v.number()),
  total: v.exactOptional(v.number()),
  bytes: v.exactOptional(v.number()),
  totalBytes: v.exactOptional(v.number()),
  /** What a defragmentation would free; set where that is the remedy. */
  freeBytes: v.exactOptional(v.number()),
  /** From 0 to 1. */
  share: v.exactOptional(v.number()),
  ms: v.exactOptional(v.number()),
  /** The time that `ms` is compared with. */
  otherMs: v.exactOptional(v.number()),
  /** How long was measured. */
  spanMs: v.exactOptional(v.number()),
  /** ISO 8601. */
  date: v.exactOptional(v.string()),
  failure: v.exactOptional(failureValue),
  problem: v.exactOptional(metricsProblem),
});
export type Evidence = v.InferOutput<typeof evidence>;

/** The result of a check. Its level is the worst of its evidence. */
const finding = v.object({ check: checkId, level, evidence: v.array(evidence) });
export type Finding = v.InferOutput<typeof finding>;

const skipReason = v.picklist([
  ...(['onRequest', 'noScan', 'fewSamples', 'tooShort', 'oneMember', 'full'] as const),
  ...(['noTls', 'noAuth', 'basicMetrics', 'oldEtcd', 'notReported'] as const),
]);
export type SkipReason = v.InferOutput<typeof skipReason>;

const healthReport = v.object({
  /** ISO 8601. */
  at: v.string(),
  /** The versions of etcd that the members told. */
  versions: v.array(v.string()),
  /** The worst first. */
  findings: v.array(finding),
  /** The checks that do not apply, run only on request, or have nothing to measure yet. */
  skipped: v.array(v.object({ check: checkId, reason: skipReason })),
});
export type HealthReport = v.InferOutput<typeof healthReport>;

export const doctor = {
  /**
   * Runs all checks, in a few seconds. Changes nothing. With `hashes`, each member also reads its whole database. A cluster that
   * does not answer is a finding; it fails only when the connection lacks a sign-in, a key or a certificate.
   */
  check: procedure.input(v.object({ connection: connectionRef, hashes: v.boolean() })).output(healthReport),
};
