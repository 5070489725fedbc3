import type { WorkloadFigures } from '@shared/contract/workload';
import { describe, expect, it } from 'vitest';
import { endText, failuresHint, failuresText, headlineOf, isBroken } from './words';

const figures: WorkloadFigures = {
  elapsedMs: 65_000,
  perSecond: 198,
  steps: [],
  latency: null,
  wholeLatency: null,
  acknowledged: 12_345,
  failed: 0,
  unknown: 0,
  failures: [],
  revision: null,
  silentMs: 12,
  longestSilenceMs: 12,
};
const running = { kind: 'running' } as const;

describe('a workload', () => {
  it('tells its rate, and instead for how long nothing was acknowledged', () => {
    expect(headlineOf({ phase: running, figures: null }).text).toBe('Connecting…');
    expect(headlineOf({ phase: running, figures })).toEqual({ text: '198 operations/s', isAlarming: false });
    expect(headlineOf({ phase: running, figures: { ...figures, silentMs: 1279 } })).toEqual({
      text: 'Nothing acknowledged for 1.2 s',
      isAlarming: true,
    });
  });

  it('counts failures in a few words, and tells each in full', () => {
    expect(failuresText(figures)).toBe('No failures');
    const failed: WorkloadFigures = {
      ...figures,
      failed: 1004,
      unknown: 2,
      failures: [
        { count: 1000, last: { code: 'NO_LEADER', data: { endpoint: 'http://n1' } } },
        { count: 3, last: { code: 'LEARNER', data: { endpoint: 'http://n2' } } },
        { count: 1, last: { code: 'LEASE_NOT_FOUND', data: { lease: '26' } } },
      ],
    };
    expect(failuresText(failed)).toBe('1,004 failed: no leader 1,000, other 4');
    expect(failuresHint(failed)).toContain('http://n2');
    expect(failuresHint(failed)).toContain('2 writes may have happened all the same.');
  });

  it('says why it ended when nobody stopped it, and what becomes of keys that are left', () => {
    const ended = { kind: 'ended', why: { kind: 'stopped' }, check: null, removed: true } as const;
    expect(headlineOf({ phase: ended, figures }).text).toBe('12,345 operations acknowledged in 1 min 5 s');
    expect(endText({ figures, phase: ended })).toBeNull();
    expect(endText({ figures, phase: { ...ended, why: { kind: 'size' }, removed: false } })).toBe(
      'It ended early: a workload writes only a quarter of the database’s free space, and 512 MiB at most. etcd can need twice as much to store it. Quorate could not remove its keys. etcd removes any that are left within a minute, as long as it has a leader and no CORRUPT alarm.',
    );
  });

  it('says nothing about its writes when none was acknowledged', () => {
    const check = { missing: null, wrong: 0 };
    const phase = { kind: 'ended', why: { kind: 'other-history' }, check, removed: true } as const;
    expect(endText({ figures: { ...figures, acknowledged: 0 }, phase })).toMatch(/^It ended early/);
  });

  it('says that its lease ended, and does not ask for another one', () => {
    const why = { kind: 'failed', failure: { code: 'LEASE_NOT_FOUND', data: { lease: '26' } } } as const;
    expect(endText({ figures, phase: { kind: 'ended', why, check: null, removed: true } })).toBe(
      'It ended early: its lease was revoked or ran out, and etcd deleted its keys.',
    );
  });

  it('blames nobody for changed keys when the history is gone', () => {
    const check = { missing: null, wrong: null, undecided: 'unknown-cause' as const };
    const phase = { kind: 'ended', why: { kind: 'stopped' }, check, removed: true } as const;
    expect(endText({ figures, phase })).toContain('Either etcd lost writes, or another client');
    expect(isBroken({ phase })).toBe(true);
  });

  it('says that a restore may have lost writes', () => {
    const check = { missing: null, wrong: 0 };
    expect(
      endText({ figures, phase: { kind: 'ended', why: { kind: 'other-history' }, check, removed: true } }),
    ).toMatch(/^Acknowledged writes may be lost\. It ended early: the cluster went back/);
  });

  it.each([
    [{ missing: 0, wrong: 0 }, 'No acknowledged write was lost, and every read saw the latest value.'],
    [{ missing: 0, wrong: null }, 'No acknowledged write was lost.'],
    [{ missing: 1, wrong: 0 }, 'Acknowledged writes are lost: 1 key lacks its last one.'],
    [
      { missing: null, wrong: null, undecided: 'other-clients' as const },
      'Whether acknowledged writes are lost is not known: another client changed or deleted its keys.',
    ],
    [
      { missing: null, wrong: 2 },
      'Whether acknowledged writes are lost is not known: the keys could not be read at the end. 2 acknowledged operations contradict others, such as reads of older values.',
    ],
  ])('says whether etcd kept its promises: %o', (check, text) => {
    const phase = { kind: 'ended', why: { kind: 'stopped' }, check, removed: true } as const;
    expect(endText({ figures, phase })).toBe(text);
    expect(isBroken({ phase })).toBe(check.missing === 1 || check.wrong === 2);
  });
});
