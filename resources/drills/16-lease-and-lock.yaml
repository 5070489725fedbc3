title: Lease and lock through a failover
about: >-
  Two clients compete for a lock, and a third lets leases expire,
  while the leader crashes.
steps:
  - title: Two clients, one lock
    say: >-
      They take turns, and write with a token that grows with each
      holder. Each holds the lock by a lease, and only the leader
      keeps the time of leases.
  - title: Kill the leader
    say: >-
      The new leader gives every lease its full time again. So a lease
      may end late, but never early, and the lock stays with its
      holder.
    do:
      - kill: leader
      - expect: new-leader
      - expect: writes
    seconds: 4
  - title: Start it again
    say: >-
      The node comes back as a follower and fetches what it missed.
    do:
      - start: all
      - expect: healthy
