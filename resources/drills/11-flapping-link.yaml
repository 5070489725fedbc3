title: Flapping link
about: >-
  A follower loses and regains the network again and again.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Let a follower’s links flap
    say: >-
      When it misses the heartbeats, it tries to get elected. With
      pre-votes (etcd 3.5 and later), that does not disturb the
      leader.
    do:
      - flap: follower
      - expect: writes
    seconds: 6
  - title: Heal the network
    say: >-
      The follower catches up and stays.
    do:
      - heal: all
      - expect: healthy
