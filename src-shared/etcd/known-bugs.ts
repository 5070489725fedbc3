/**
 * Whether etcd `version` loses a deletion that was made at the revision of a compaction, when a watch starts at that
 * revision (etcd 18089, 19179). Mended in 3.4.36, 3.5.18 and 3.6.0.
 */
export function losesDeletions(version: string): boolean {
  return isBefore(version, 36, 18);
}

/**
 * Whether etcd `version` answers a progress request at once, ahead of any number of events that it has not sent yet
 * (etcd 15220). Mended in 3.4.25, 3.5.8 and 3.6.0.
 */
export function promisesEarly(version: string): boolean {
  return isBefore(version, 25, 8);
}

/**
 * Whether etcd `version` skips compacted events without a word when the queue of a watch is full (etcd 17529). Mended in 3.4.31,
 * 3.5.13 and 3.6.0.
 */
export function hidesCompactions(version: string): boolean {
  return isBefore(version, 31, 13);
}

/**
 * Whether etcd `version` refuses every transaction while its database is above the quota, even one that only deletes (etcd 13435).
 * Mended in 3.4.20, 3.5.7 and 3.6.0.
 */
export function refusesDeletionsWhenFull(version: string): boolean {
  return isBefore(version, 20, 7);
}

/**
 * Whether etcd `version` lists a learner as a voter once its peer URL is updated, although Raft gives it no vote (etcd 21694).
 * Mended in 3.5.31, 3.6.12 and 3.7.0.
 */
export function forgetsLearners(version: string): boolean {
  return isBefore(version, Infinity, 31, 12);
}

/** Whether a user of etcd `version` can get past the range of their role. Mended in 3.5.37, 3.6.18 and 3.7.5. */
export function bypassesRanges(version: string): boolean {
  return isBefore(version, Infinity, 37, 18, 5);
}

/** Whether a version is older than these patches of 3.4 to 3.7. An empty one is not, because only newer servers hide theirs. */
function isBefore(version: string, of34: number, of35: number, of36 = 0, of37 = 0): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map((part) => parseInt(part, 10));
  if (major !== 3) return major < 3;
  return minor < 4 || patch < ([of34, of35, of36, of37][minor - 4] ?? 0);
}
