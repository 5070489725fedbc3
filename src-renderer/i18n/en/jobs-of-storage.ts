/** The kinds of job that maintain a cluster's databases. */
export default {
  compact: {
    running: 'Compacting up to revision {revision}',
    done: 'Discarded the history before revision {revision}. Defragment to shrink the databases.',
    failed: 'The compaction up to revision {revision} failed.',
    cancelled: 'Stopped waiting for the compaction. If etcd had begun it, etcd finishes it.',
    cutShort: 'The compaction was cut short. If etcd had begun it, etcd finishes it.',
    step: { compacting: 'Waiting for etcd to discard the history' },
  },
  defragment: {
    running: 'Defragmenting',
    done: 'Defragmented 1 member, which released {releasedBytes}. | Defragmented {count} members, which released {releasedBytes} in all.',
    failed: 'The defragmentation stopped.',
    cancelled: 'The defragmentation was cancelled. A member that had begun finishes by itself.',
    cutShort: 'The defragmentation was cut short. A member that had begun finishes by itself.',
    step: {
      checking: 'Checking the cluster’s health and who leads',
      follower: 'Defragmenting the follower {member}',
      leader: 'Defragmenting the leader {member}',
      catchingUp: 'Waiting for {member} to catch up',
      released: '{member} went from {beforeBytes} to {afterBytes}',
    },
  },
  compareHashes: {
    running: 'Comparing the members’ data',
    done: 'Read the hash of 1 member. | Read the hashes of {count} members.',
    failed: 'The members’ data could not be compared.',
    cancelled: 'The comparison was cancelled.',
    cutShort: 'The comparison was cut short.',
    step: { hashing: 'Hashing the data of {member}' },
  },
};
