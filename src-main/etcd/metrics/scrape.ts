import { type Labels, parseSamples, type Samples } from './prometheus';

/** The gauges and counters that a scrape keeps. All are in etcd 3.4 to 3.7, but not on every system. */
const VALUES = [
  'etcd_debugging_mvcc_compact_revision',
  'etcd_debugging_mvcc_current_revision',
  'etcd_debugging_mvcc_slow_watcher_total',
  'etcd_debugging_mvcc_watcher_total',
  'etcd_mvcc_db_total_size_in_bytes',
  'etcd_mvcc_db_total_size_in_use_in_bytes',
  'etcd_network_active_peers',
  'etcd_network_peer_sent_failures_total',
  'etcd_server_has_leader',
  'etcd_server_id',
  'etcd_server_is_leader',
  'etcd_server_leader_changes_seen_total',
  'etcd_server_proposals_applied_total',
  'etcd_server_proposals_committed_total',
  'etcd_server_proposals_failed_total',
  'etcd_server_proposals_pending',
  'etcd_server_quota_backend_bytes',
  'grpc_server_handled_total',
  'os_fd_limit',
  'os_fd_used',
  'process_cpu_seconds_total',
  'process_max_fds',
  'process_open_fds',
  'process_resident_memory_bytes',
  'process_start_time_seconds',
] as const;
export type ValueName = (typeof VALUES)[number];

/** The histograms that a scrape keeps. `grpc_server_handling_seconds` needs `--metrics=extensive`. */
const HISTOGRAMS = [
  'etcd_disk_backend_commit_duration_seconds',
  'etcd_disk_wal_fsync_duration_seconds',
  'etcd_network_peer_round_trip_time_seconds',
  'grpc_server_handling_seconds',
] as const;
export type HistogramName = (typeof HISTOGRAMS)[number];

const KEPT = new Set<string>([...VALUES, ...HISTOGRAMS.map((name) => `${name}_bucket`)]);

/** What one member's `/metrics` said at one time. */
export interface Scrape {
  /** Milliseconds since 1970, by this machine's clock. */
  readonly at: number;
  /** The member that says so, in hex. */
  readonly memberId: string;
  readonly samples: Samples;
}

/** Chooses among the samples of one name. */
export type Where = (labels: Labels) => boolean;

/** Reads the text of `/metrics`; null when it is not that of an etcd member. */
export function readScrape(text: string, at: number): Scrape | null {
  // gRPC has a line for each method and code, and nearly all of them are zero.
  const samples = parseSamples(
    text,
    (name, value) => KEPT.has(name) && (value !== 0 || !name.startsWith('grpc_')),
  );
  const memberId = samples.get('etcd_server_id')?.[0]?.labels['server_id'];
  return memberId === undefined ? null : { at, memberId, samples };
}

/** The sum of the samples of a name; null when the member does not report it. */
export function valueOf({ samples }: Scrape, name: ValueName, where: Where = () => true): number | null {
  const all = samples.get(name);
  if (!all) return name.startsWith('grpc_') ? 0 : null;
  return all.reduce((sum, { labels, value }) => (where(labels) ? sum + value : sum), 0);
}

/** Whether the member was started anew between two scrapes, so that its counters cannot be compared. */
export function hasRestarted(earlier: Scrape, later: Scrape): boolean {
  const change = (name: ValueName) => (valueOf(later, name) ?? 0) - (valueOf(earlier, name) ?? 0);
  // Not every system tells the start of a process.
  const counters = [
    'process_cpu_seconds_total',
    'grpc_server_handled_total',
    'etcd_server_leader_changes_seen_total',
  ] as const;
  return change('process_start_time_seconds') !== 0 || counters.some((name) => change(name) < 0);
}

/**
 * How much a counter grew between two scrapes of a member; without `earlier`, since the member started. null when it is
 * not reported, or the member restarted in between.
 */
export function increase(
  earlier: Scrape | null,
  later: Scrape,
  name: ValueName,
  where?: Where,
): number | null {
  if (earlier && hasRestarted(earlier, later)) return null;
  const [from, to] = [earlier ? valueOf(earlier, name, where) : 0, valueOf(later, name, where)];
  return from === null || to === null || to < from ? null : to - from;
}
