title: Catch up by snapshot
about: >-
  A follower is away for so long that the leader no longer has the
  entries that it needs.
cluster:
  snapshotCount: 500
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Stop a follower and write a lot
    say: >-
      The leader keeps only about its last 5,000 entries for slow
      followers. We write 6,000.
    do:
      - stop: follower
      - write: 6000
  - title: Start it again
    say: >-
      The leader cannot send the missing entries, so it sends its
      whole database.
    do:
      - start: same
      - expect: snapshot
      - expect: healthy
