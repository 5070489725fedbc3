title: Replace a member
about: >-
  A machine is lost for good, and a new one takes its place.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Kill a follower
    say: >-
      This machine will not come back. It still counts as a voter
      until it is removed.
    do:
      - kill: follower
      - expect: writes
  - title: Replace it
    say: >-
      The old member is removed first. The new one joins as a learner,
      copies the data, and gets its vote once it has caught up.
    do:
      - replace: same
      - expect: healthy
