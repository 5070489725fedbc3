title: Cut the leader off
about: >-
  The leader loses the network to its followers. It must stop
  acknowledging writes, and the rest elect a new one.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Cut the leader off
    say: >-
      Clients still reach it, but it cannot commit without a majority,
      and soon steps down by itself. The others elect a new leader.
    do:
      - cut-off: leader
      - expect: no-writes
      - expect: new-leader
      - expect: writes
  - title: Heal the network
    say: >-
      The old leader drops the entries that it could not commit. No
      client was told that they were written.
    do:
      - heal: all
      - expect: healthy
