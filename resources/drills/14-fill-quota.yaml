title: Fill the quota
about: >-
  The database grows until etcd raises the NOSPACE alarm, and is
  brought back.
cluster:
  quotaBytes: 16777216
steps:
  - title: A healthy cluster
    say: >-
      One node leads. It sends every write to the others, and
      acknowledges it once a majority has it. Clients are reading and
      writing all the time.
  - title: Fill the database
    say: >-
      We overwrite one key again and again. etcd keeps every old
      version, reaches its quota, and refuses all further writes.
    do:
      - database: fill
      - expect: no-space
      - expect: no-writes
  - title: Compact and defragment
    say: >-
      Compaction drops the old versions. Defragmentation gives their
      space back, node by node. The alarm stays.
    do:
      - database: compact
      - database: defragment
  - title: Disarm the alarm
    say: >-
      Only now does etcd take writes again.
    do:
      - database: disarm
      - expect: writes
      - expect: healthy
