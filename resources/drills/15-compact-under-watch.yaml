title: Compaction under a watcher
about: >-
  History is discarded while a client watches. The watch must get
  every write, or be told what it missed.
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Compact the history
    say: >-
      Old revisions can no longer be read. A watch that is up to date
      does not need them.
    do:
      - database: compact
      - expect: history-gone
  - title: Kill the leader and compact again
    say: >-
      A watch that loses its node resumes on another. If its next
      revision is gone by then, etcd says so.
    do:
      - kill: leader
      - expect: new-leader
      - expect: writes
      - database: compact
  - title: Start it again
    say: >-
      The node comes back as a follower and fetches what it missed.
    do:
      - start: all
      - expect: healthy
