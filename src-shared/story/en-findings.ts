/** What a client does wrong. A title follows the name of its program. */
export const findings = {
  keys: {
    key: '{key}',
    prefix: 'the keys that start with {key}',
    from: 'the keys from {key} on',
    between: 'the keys from {key} up to {end}',
    all: 'all keys',
  },
  others: 'There is {n} more such case. | There are {n} more such cases.',
  oneMember: {
    title: 'Connects to only one member',
    titleSoFar: 'Has connected to only one member so far',
    seen: 'Since {at}, all its connections have gone to {member}, one of {members} members.',
    lost: 'It lost {member} at {at}, and has not connected to another member since.',
    adviceLost: 'Check that its client has the endpoints of all members.',
    stranded: 'It lost {member} at {at}, and did not move to another member while that one was down.',
    advice: 'Give its client the endpoints of all members.',
    adviceSoFar:
      'Some clients know all endpoints and use one at a time. Kill {member} to see whether this one moves on.',
  },
  watchLost: {
    title: {
      lost: 'Its watch did not come back after the failover',
      server: 'Its watch did not come back after etcd cancelled it',
      compaction: 'Its watch did not come back after a compaction',
    },
    seen: 'Its watch of {keys} on {member} ended at {at}, at revision {revision}. It kept running without that watch, although the cluster had a leader.',
    advice: 'When a watch ends, open it again from the revision after the last one that it delivered.',
    adviceCompacted: 'After a compaction, read the keys again, and watch from the revision after that read.',
  },
  missed: {
    fromNow: 'Resumed its watch from now, and {what}',
    tooLate: 'Resumed its watch too late, and {what}',
    one: 'missed revision {first}',
    many: 'missed revisions {first} to {last}',
    maybe: 'may have missed changes',
    seen: 'Its watch of {keys} ended at {at}, at revision {revision}. The next one began at revision {resumedAt}.',
    changes:
      'It neither got nor read {n} change in between. | It neither got nor read {n} changes in between.',
    more: 'There may be more.',
    unknown:
      'The history in between is compacted or could not be searched, so Quorate cannot tell what changed.',
    advice:
      'Resume from the revision after the last one that the watch delivered. Or read the keys again, and watch from the revision after that read.',
  },
  lease: {
    title: 'Stopped renewing its lease',
    seen: 'It last renewed lease {lease} at {at}. It kept running for longer than the TTL of {ttl}, and neither renewed nor revoked the lease.',
    afterFailure: 'The renewals stopped when its connection or the leader was lost.',
    advice:
      'When a renewal fails, try again on another member. If the lease is gone, grant a new one and write its keys again.',
    adviceUnused: 'If it no longer needs the lease, revoke it, so that its keys go at once.',
  },
  polling: {
    title: 'Polls {keys} {rate} times a second instead of watching',
    seen: 'It made the same read {reads} times in {time}, and neither wrote nor watched there.',
    advice: 'Read once, and then watch from the revision after that read.',
  },
};
