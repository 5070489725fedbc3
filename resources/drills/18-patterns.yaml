title: What applications see of a failover
about: >-
  A service with a consumer, an election and a lock run on the cluster
  while its leader crashes.
playgrounds: [discovery, election, lock]
steps:
  - title: Three things built on etcd
    say: >-
      A consumer calls the instances that it finds in etcd. Three
      candidates have elected one of them. Three workers take turns at
      a lock. Beside them, a workload reads and writes.
  - title: Kill the leader
    say: >-
      The consumer goes on with the addresses it knows. The others
      cannot renew their leases for a moment, but the new leader gives
      every lease its full time again.
    do:
      - kill: leader
      - expect: new-leader
      - expect: writes
    seconds: 5
  - title: Start it again
    say: >-
      The node comes back as a follower and fetches what it missed.
    do:
      - start: all
      - expect: healthy
