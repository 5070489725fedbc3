import { describe, expect, it } from 'vitest';
import { flagsFor } from './flags';

describe('extra flags for another etcd', () => {
  const flags = [
    '--max-txn-ops=200',
    '--experimental-compaction-batch-limit=500',
    '-experimental-memory-mlock',
    '--experimental-initial-corrupt-check=true',
    '--experimental-stop-grpc-service-on-defrag',
    '--enable-v2=false',
  ];

  it('are what they were while it knows them', () => {
    expect(flagsFor(flags, '3.5.30')).toEqual({ flags, changes: [] });
  });

  it('lose what it dropped without a successor', () => {
    const { flags: now, changes } = flagsFor(flags, '3.6.16');
    expect(now).toEqual(flags.slice(0, -1));
    expect(changes).toEqual([{ from: '--enable-v2=false', to: null }]);
  });

  it.each([
    ['--debug', ['--log-level=debug']],
    ['--debug=true', ['--log-level=debug']],
    ['--debug=false', []],
  ])('have a log level in place of %s', (debug, now) => {
    expect(flagsFor([debug], '3.5.30').flags).toEqual(now);
  });

  it('lose a value that it refuses', () => {
    const phases = ['not-yet', 'write-only', 'write-only-skip-check'].map(
      (phase) => `--v2-deprecation=${phase}`,
    );
    expect(flagsFor(phases, '3.5.30').flags).toEqual(phases.slice(0, 2));
    expect(flagsFor(phases, '3.6.16').flags).toEqual(phases.slice(1));
  });

  it('go back to their former names in a downgrade, and lose what did not exist yet', () => {
    const newest = [
      '--corrupt-check-time=5s',
      '--max-learners=2',
      '--feature-gates=PriorityRequest=true,CompactHashCheck=false',
    ];
    expect(flagsFor(newest, '3.7.3')).toEqual({ flags: newest, changes: [] });
    expect(flagsFor(newest, '3.6.16').flags).toEqual([
      ...newest.slice(0, 2),
      '--feature-gates=CompactHashCheck=false',
    ]);
    expect(flagsFor(newest, '3.5.30').flags).toEqual([
      '--experimental-corrupt-check-time=5s',
      '--experimental-compact-hash-check-enabled=false',
    ]);
  });

  it('take the names of their successors, with all feature gates in one flag', () => {
    const { flags: now, changes } = flagsFor(flags, '3.7.3');
    expect(now).toEqual([
      '--max-txn-ops=200',
      '--compaction-batch-limit=500',
      '--memory-mlock',
      '--feature-gates=InitialCorruptCheck=true,StopGRPCServiceOnDefrag=true',
    ]);
    expect(changes.map(({ to }) => to)).toEqual([
      '--compaction-batch-limit=500',
      '--memory-mlock',
      '--feature-gates=InitialCorruptCheck=true',
      '--feature-gates=StopGRPCServiceOnDefrag=true',
      null,
    ]);
  });
});
