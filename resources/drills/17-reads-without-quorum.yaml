title: Reads without a quorum
about: >-
  The nodes stop one by one. At each count, both kinds of read are
  tried.
steps:
  - title: Two kinds of read
    say: >-
      A linearizable read first makes sure, with a majority, that it
      is up to date. A serializable read takes what the node has.
    do:
      - read: follower
  - title: Stop one node after the other
    say: >-
      Without a majority, linearizable reads stop. Serializable reads
      go on, but their values may be stale.
    do:
      - stop: follower
      - read: survivor
    repeat: per-follower
  - title: Start them again
    say: >-
      With a majority, both kinds of read work again.
    do:
      - start: all
      - expect: healthy
