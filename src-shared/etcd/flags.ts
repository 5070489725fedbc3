import { compareMinors } from './versions';

/** A flag that etcd dropped, and what does its work since. */
export interface DroppedFlag {
  /** The minor version that refuses it. */
  readonly since: string;
  /** Another flag, a feature gate, or the whole flag that a switch stands for; null when nothing does. */
  readonly now:
    | { readonly kind: 'flag'; readonly name: string }
    | { readonly kind: 'gate'; readonly gate: string }
    | { readonly kind: 'setting'; readonly flag: string }
    | null;
}

const flag = (since: string, name: string): DroppedFlag => ({ since, now: { kind: 'flag', name } });
const gate = (since: string, name: string): DroppedFlag => ({ since, now: { kind: 'gate', gate: name } });
const gone = (since: string): DroppedFlag => ({ since, now: null });

/** Experimental flags that 3.6 knows under their names without the prefix, and 3.7 no longer with it. */
const NO_LONGER_EXPERIMENTAL = [
  'bootstrap-defrag-threshold-megabytes',
  'compact-hash-check-time',
  'compaction-batch-limit',
  'compaction-sleep-interval',
  'corrupt-check-time',
  'distributed-tracing-address',
  'distributed-tracing-instance-id',
  'distributed-tracing-sampling-rate',
  'distributed-tracing-service-name',
  'downgrade-check-time',
  'enable-distributed-tracing',
  'memory-mlock',
  'peer-skip-client-san-verification',
  'snapshot-catchup-entries',
  'warning-apply-duration',
  'warning-unary-request-duration',
  'watch-progress-notify-interval',
];

/** The flags that etcd 3.5, 3.6 and 3.7 dropped, by their names. */
export const droppedFlags: ReadonlyMap<string, DroppedFlag> = new Map([
  ['debug', { since: '3.5', now: { kind: 'setting', flag: '--log-level=debug' } }],
  ['experimental-backend-bbolt-freelist-type', flag('3.5', 'backend-bbolt-freelist-type')],
  ['enable-v2', gone('3.6')],
  ['experimental-enable-v2v3', gone('3.6')],
  ['proxy', gone('3.6')],
  ['proxy-dial-timeout', gone('3.6')],
  ['proxy-failure-wait', gone('3.6')],
  ['proxy-read-timeout', gone('3.6')],
  ['proxy-refresh-interval', gone('3.6')],
  ['proxy-write-timeout', gone('3.6')],
  ...NO_LONGER_EXPERIMENTAL.map((name) => [`experimental-${name}`, flag('3.7', name)] as const),
  ['experimental-compact-hash-check-enabled', gate('3.7', 'CompactHashCheck')],
  ['experimental-enable-lease-checkpoint', gate('3.7', 'LeaseCheckpoint')],
  ['experimental-enable-lease-checkpoint-persist', gate('3.7', 'LeaseCheckpointPersist')],
  ['experimental-initial-corrupt-check', gate('3.7', 'InitialCorruptCheck')],
  ['experimental-stop-grpc-service-on-defrag', gate('3.7', 'StopGRPCServiceOnDefrag')],
  ['experimental-txn-mode-write-with-shared-buffer', gate('3.7', 'TxnModeWriteWithSharedBuffer')],
]);

/** Flags and gates without a predecessor, from `etcd --help`. The discovery flags are left out: a local cluster does not use them. */
const SINCE_36 = [
  'experimental-warning-unary-request-duration',
  'log-format',
  'max-learners',
  'warning-unary-request-duration',
];
const GATES_SINCE_37 = ['FastLeaseKeepAlive', 'PriorityRequest'];

/** A flag that a version refuses, as it was given, and as that version takes it; null when it has to go. */
export interface FlagChange {
  readonly from: string;
  readonly to: string | null;
}

const GATES = 'feature-gates';
/** etcd 3.5 and 3.6 each refuse one value of this flag that the other takes. */
const V2_PHASE = 'v2-deprecation';

/** Flags, each as `--name=value`, as an etcd `version` takes them, and what had to change for that. */
export function flagsFor(
  flags: readonly string[],
  version: string,
): { readonly flags: readonly string[]; readonly changes: readonly FlagChange[] } {
  const changes: FlagChange[] = [];
  const kept = flags.flatMap((whole) =>
    splitGates(whole).flatMap((from) => {
      const newer = forNewer(from, version);
      const to = newer === from ? forOlder(from, version) : newer;
      if (to !== from) changes.push({ from, to });
      return to ?? [];
    }),
  );
  return { flags: changes.length > 0 ? joinGates(kept) : flags, changes };
}

/** Whether these flags switch on the v2 API, whose keys are neither in the database nor in a snapshot. */
export function enablesV2(flags: readonly string[]): boolean {
  return flags.map(flagParts).some(({ name, value }) => name === 'enable-v2' && isTrue(value));
}

/** Whether Go reads the value of a switch as true. */
function isTrue(value: string | null): boolean {
  return /^(1|t|true)$/i.test(value ?? 'true');
}

/** A flag for a version that may have dropped it. */
function forNewer(text: string, version: string): string | null {
  const { name, value } = flagParts(text);
  if (name === V2_PHASE && value === 'not-yet' && compareMinors(version, '3.6') >= 0) return null;
  const dropped = droppedFlags.get(name);
  if (!dropped || compareMinors(version, dropped.since) < 0) return text;
  const { now } = dropped;
  if (now === null) return null;
  if (now.kind === 'setting') return isTrue(value) ? now.flag : null;
  return now.kind === 'gate' ? written(GATES, `${now.gate}=${value ?? 'true'}`) : written(now.name, value);
}

/** A flag for a version that may not know it yet. etcd can be downgraded as far as 3.5. */
function forOlder(text: string, version: string): string | null {
  const { name, value } = flagParts(text);
  const [gateName = '', isOn = null] = name === GATES ? (value ?? '').split('=') : [];
  if (compareMinors(version, '3.7') < 0 && GATES_SINCE_37.includes(gateName)) return null;
  if (compareMinors(version, '3.6') >= 0) return text;
  if (SINCE_36.includes(name) || (name === V2_PHASE && value === 'write-only-skip-check')) return null;
  if (NO_LONGER_EXPERIMENTAL.includes(name)) return written(`experimental-${name}`, value);
  if (name !== GATES) return text;
  const former = [...droppedFlags].find(([, { now }]) => now?.kind === 'gate' && now.gate === gateName);
  return former ? written(former[0], isOn) : null;
}

const written = (name: string, value: string | null) => (value === null ? `--${name}` : `--${name}=${value}`);

function splitGates(text: string): readonly string[] {
  const { name, value } = flagParts(text);
  return name === GATES && value ? value.split(',').map((each) => written(GATES, each)) : [text];
}

/** etcd takes all feature gates in one flag. */
function joinGates(flags: readonly string[]): readonly string[] {
  const gates = flags.filter((each) => flagParts(each).name === GATES);
  if (gates.length < 2) return flags;
  const all = gates.map((each) => flagParts(each).value ?? '').join(',');
  return [...flags.filter((each) => !gates.includes(each)), `--${GATES}=${all}`];
}

/** The name of a flag without its dashes, and what follows its `=`. */
export function flagParts(text: string): { readonly name: string; readonly value: string | null } {
  const [, name = '', value = null] = /^--?([^=]*)(?:=(.*))?$/s.exec(text) ?? [];
  return { name, value };
}
