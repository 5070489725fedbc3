/** Failures of leases. */
export default {
  LEASE_NOT_FOUND: {
    what: 'There is no lease {lease}: it expired, was revoked, or never existed.',
    next: 'Choose another lease, or grant one.',
  },
  SOME_LEASE_NOT_FOUND: {
    what: 'At least one of the {leases} leases in this change has ended, so etcd refused it.',
    next: 'Check under Leases which ones still exist, then try again.',
  },
  LEASE_EXISTS: {
    what: 'A lease with the ID {lease} already exists.',
    next: 'Choose another ID, or leave it empty to let etcd choose.',
  },
  LEASE_RENEWAL_UNANSWERED: {
    what: 'No member has answered the renewals, so the lease may have ended.',
    next: 'Quorate keeps trying. Check under Cluster whether the members have a leader.',
  },
  LEASE_NOT_RENEWED: {
    what: 'The server answered, but did not renew the lease: only {seconds} s are left.',
    next: 'Connect to the members directly. etcd’s gRPC proxy renews no leases while authentication is on.',
  },
  LEASE_RENEWED_TOO_LATE: {
    what: 'No renewal got through for {seconds} s, so the {ttl} s lease expired with its keys.',
    next: 'Grant a new lease and write its keys again.',
  },
  LEASE_SEARCH_TOO_WIDE: {
    what: '{count} keys start with this text, and a search reads {limit} at most.',
    next: 'Type more of the key.',
  },
  LEASE_TTL_TOO_LARGE: {
    what: 'A lease cannot live for {seconds} seconds.',
    next: 'etcd’s limit is 9,000,000,000 seconds.',
  },
};
