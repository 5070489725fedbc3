title: Failing disk
about: >-
  The leader’s disk refuses every write. This needs Linux. A disk that
  is only slow would need root, so there is no drill for it.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Let the leader’s disk fail
    say: >-
      etcd exits at the first write that it cannot save. The others
      elect a new leader.
    do:
      - fail-disk: leader
      - expect: new-leader
      - expect: writes
  - title: Start it with a working disk
    say: >-
      The node comes back as a follower and fetches what it missed.
    do:
      - start: all
      - expect: healthy
