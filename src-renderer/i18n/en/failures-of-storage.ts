/** Failures of compaction, defragmentation and the comparison of hashes. */
export default {
  MAINTENANCE_RUNNING: {
    what: 'This cluster is already being compacted or defragmented.',
    next: 'Wait until that job is done, then try again.',
  },
  MEMBER_UNHEALTHY: {
    what: '{member} does not answer, or does not follow the leader.',
    next: 'Bring it back first. Without it, the cluster may stop serving while another member is defragmented.',
  },
  MEMBER_NOT_CAUGHT_UP: {
    what: '{member} was defragmented, but has not caught up with the leader.',
    next: 'The remaining members were left alone. Check its log, and try again when it has caught up.',
  },
  THROUGH_PROXY: {
    what: 'This connection goes through etcd’s gRPC proxy, which cannot address one member.',
    next: 'Connect to the members’ own addresses.',
  },
  HASHES_NOT_COMPARABLE: {
    what: 'The members’ hashes do not cover the same revisions, so they cannot be compared.',
    next: 'A compaction may be running. Compare again in a moment.',
  },
};
