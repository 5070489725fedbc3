title: Without pre-votes
about: >-
  A follower comes back with a higher term and topples a healthy
  leader. This is how etcd 3.4 behaves by default.
cluster:
  preVote: false
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Cut a follower off
    say: >-
      It calls one election after another. It wins none, but each one
      raises its term.
    do:
      - cut-off: follower
      - expect: no-writes
      - expect: writes
    seconds: 4
  - title: Heal the network
    say: >-
      The leader sees the higher term and must step down. The follower
      cannot win, because its log is older. Pre-votes would have
      spared clients this outage.
    do:
      - heal: all
      - expect: new-leader
      - expect: healthy
