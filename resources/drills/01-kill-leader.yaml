title: Kill the leader
about: >-
  The leader crashes. The others elect a new one, and no acknowledged
  write is lost.
steps:
  - title: A healthy cluster
    say: >-
      The nodes have elected a leader. Clients write, watch, and use leases
      and a lock. A write is acknowledged once a majority has stored it.
      The term counts elections, and the index counts writes.
  - title: Kill the leader
    say: >-
      The leader’s heartbeats stop. Each follower waits a random time,
      then asks the others for their votes. Until one has a majority,
      no write is acknowledged.
    do:
      - kill: leader
      - expect: new-leader
      - expect: writes
  - title: Start the old leader again
    say: >-
      It learns of the newer term, becomes a follower, and fetches the
      writes that it missed. It does not get its leadership back.
    do:
      - start: all
      - expect: healthy
