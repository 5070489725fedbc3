title: Rolling restart
about: >-
  All nodes restart, one after the other, as in an upgrade.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Restart each node in turn
    say: >-
      Each one waits until the one before is healthy. The leader is
      last, and hands over before it stops, so nobody waits for a
      timeout.
    do:
      - restart: all
      - expect: healthy
