title: Split 2 and 3
about: >-
  The network splits, with the leader on the smaller side. Only the
  majority goes on.
nodes: 5
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Split the network
    say: >-
      The leader’s side has no majority and takes no writes. The other
      side elects a leader of its own. There is never more than one
      that can commit.
    do:
      - cut-off: minority
      - expect: no-writes
      - expect: new-leader
      - expect: writes
  - title: Heal the network
    say: >-
      The smaller side catches up with the larger one. There is
      nothing to merge.
    do:
      - heal: all
      - expect: healthy
