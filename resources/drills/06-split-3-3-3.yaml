title: Split 3, 3 and 3
about: >-
  The network splits in three. Every node runs, but no side has a
  majority.
nodes: 9
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Split the network in three
    say: >-
      Each side holds elections, and none can win. etcd would rather
      stop than give two answers.
    do:
      - split: 3
      - expect: no-writes
      - expect: no-leader
  - title: Heal the network
    say: >-
      The next election finds a majority, and writes go on.
    do:
      - heal: all
      - expect: healthy
