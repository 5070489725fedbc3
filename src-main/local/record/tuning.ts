import type { ClusterTuning } from '@shared/contract/local';
import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import { Failure } from '../../base/failure';

/** Flags that the app sets, or that would break its control of a node: data elsewhere, a log it cannot read, members gone. */
const OWN_FLAGS: ReadonlySet<string> = new Set([
  'name',
  'data-dir',
  'wal-dir',
  'listen-client-urls',
  'listen-client-http-urls',
  'advertise-client-urls',
  'listen-peer-urls',
  'initial-advertise-peer-urls',
  'initial-cluster',
  'initial-cluster-token',
  'initial-cluster-state',
  'force-new-cluster',
  'heartbeat-interval',
  'election-timeout',
  'quota-backend-bytes',
  'snapshot-count',
  'auto-compaction-mode',
  'auto-compaction-retention',
  'logger',
  'log-outputs',
  'log-format',
  'log-package-levels',
  'config-file',
  'discovery',
  'discovery-srv',
  'help',
  'h',
  'version',
]);

/** The same for a cluster with TLS. */
const TLS_FLAG = /^--?(cert-file|key-file|trusted-ca-file|client-cert-auth|auto-tls)(=|$)/;

/** etcd's own rule: `5 * heartbeat > election` is an error (embed/config.go, Validate). */
const HEARTBEATS_IN_ELECTION = 5;

/**
 * Refuses settings that etcd would refuse, and flags that the app owns or that a cluster of `size` cannot have. Throws ELECTION_TIMEOUT_TOO_SHORT,
 * FLAG_REFUSED, or BAD_INPUT for a retention that does not fit its mode.
 */
export function checkTuning(tuning: ClusterTuning, size = 1, security: ClusterSecurity = 'none'): void {
  const refusal = tuningRefusal(tuning);
  if (refusal) throw refusal.failure;
  refuseOwnFlags(tuning);
  // Only new settings are checked for these, because a saved cluster that has them can still start.
  for (const flag of tuning.extraFlags) {
    if (/^--?log-level=(warn|error|d?panic|fatal)$/i.test(flag))
      throw new Failure('FLAG_REFUSED', { flag, reason: 'hides-raft' });
    if (hasTls(security) && TLS_FLAG.test(flag))
      throw new Failure('FLAG_REFUSED', { flag, reason: 'set-by-app' });
    // etcd rotates only a file that it opens itself, and refuses to start without one.
    if (/^--?enable-log-rotation(=(1|t|true))?$/i.test(flag))
      throw new Failure('FLAG_REFUSED', { flag, reason: 'set-by-app' });
    // A node that has once started as a v2 proxy stays one, even without the flag.
    if (/^--?proxy=(on|readonly)$/.test(flag))
      throw new Failure('FLAG_REFUSED', { flag, reason: 'set-by-app' });
  }
  if (size > 1) refuseSharedPort(tuning);
}

/** Throws FLAG_REFUSED for a flag with a fixed port, which only one node can have. */
export function refuseSharedPort({ extraFlags }: ClusterTuning): void {
  const flag = extraFlags.find((each) => /^--?listen-metrics-urls=.*:[1-9]\d*(,|$)/.test(each));
  if (flag) throw new Failure('FLAG_REFUSED', { flag, reason: 'one-port' });
}

/** A setting that is refused: where it is in the tuning, and why. */
export interface TuningRefusal {
  readonly path: readonly string[];
  readonly failure: Failure;
}

/** The first setting that etcd refuses, apart from the extra flags; null when there is none. */
export function tuningRefusal(tuning: ClusterTuning): TuningRefusal | null {
  const { heartbeatMs, electionMs, autoCompaction } = tuning;
  const minimumMs = HEARTBEATS_IN_ELECTION * heartbeatMs;
  if (electionMs < minimumMs) {
    const failure = new Failure('ELECTION_TIMEOUT_TOO_SHORT', { heartbeatMs, electionMs, minimumMs });
    return { path: ['electionMs'], failure };
  }
  if (autoCompaction?.mode === 'revision' && !/^\d+$/.test(autoCompaction.retention)) {
    const path = ['autoCompaction', 'retention'];
    const field = ['tuning', ...path].join('.');
    return { path, failure: new Failure('BAD_INPUT', { field, reason: { kind: 'revisions-with-unit' } }) };
  }
  return null;
}

/** Throws FLAG_REFUSED for an extra flag that no node is started with. An older Quorate may have saved one. */
export function refuseOwnFlags({ extraFlags }: ClusterTuning): void {
  for (const flag of extraFlags) {
    const name = flagName(flag);
    if (name === null) throw new Failure('FLAG_REFUSED', { flag, reason: 'not-a-flag' });
    if (OWN_FLAGS.has(name)) throw new Failure('FLAG_REFUSED', { flag, reason: 'set-by-app' });
  }
}

/**
 * The name of a flag as etcd reads it; null when it is not a flag. Go flags begin with one or two dashes. Nothing may
 * follow but the value, because etcd stops parsing there.
 */
function flagName(flag: string): string | null {
  return /^--?([a-z0-9][a-z0-9-]*)(=.*)?$/s.exec(flag)?.[1] ?? null;
}
