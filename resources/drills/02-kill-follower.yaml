title: Kill a follower
about: >-
  A follower crashes. The rest are still a majority, so writes go on.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Kill a follower
    say: >-
      The leader still reaches a majority and needs no election. Only
      the clients of that node notice, and move to another one.
    do:
      - kill: follower
      - expect: writes
  - title: Start it again
    say: >-
      The node comes back as a follower and fetches what it missed.
    do:
      - start: all
      - expect: healthy
