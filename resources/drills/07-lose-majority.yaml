title: Lose the majority
about: >-
  Most nodes crash at once. The cluster stops, and comes back with all
  its data.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Kill most nodes
    say: >-
      The rest cannot elect a leader. It cannot know whether the
      others are dead or only out of reach.
    do:
      - kill: majority
      - expect: no-leader
      - expect: no-writes
  - title: Start them again
    say: >-
      They read their logs from disk. Only a node that has every
      committed write can win the election.
    do:
      - start: all
      - expect: healthy
