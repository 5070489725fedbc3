title: Hang the leader
about: >-
  The leader freezes with its connections open, like a machine that
  hangs.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Pause the leader
    say: >-
      Its connections stay open, but it sends no heartbeats. To the
      others that is the same as a crash. Its own clients wait until
      they time out.
    do:
      - pause: leader
      - expect: new-leader
      - expect: writes
  - title: Resume it
    say: >-
      It wakes up and still believes that it leads. The first message
      with a newer term makes it a follower.
    do:
      - resume: all
      - expect: healthy
