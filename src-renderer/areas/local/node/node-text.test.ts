import type { NodeState, Trouble } from '@shared/contract/nodes';
import { trouble } from '@shared/contract/nodes';
import { describe, expect, it } from 'vitest';
import { t } from '../../../i18n/text';
import { explanationOf, asRemoved } from './node-text';
import { killed, up } from '../../../members/sample';

const at = '2026-11-23T15:11:16.060Z';
const reason = { trouble: 'port-taken' as const, detail: 'bind: address already in use' };
const states: readonly NodeState[] = [
  up,
  killed,
  { ...killed, byUs: false },
  { kind: 'stopped' },
  { kind: 'starting', pid: 1, since: at },
  { kind: 'stopping', pid: 1, since: at },
  { kind: 'paused', pid: 1, since: at },
  { kind: 'unhealthy', pid: 1, since: at, reason, failure: null },
  { kind: 'exited', how: 'itself', code: 1, at, reason, tail: ['a'] },
  { kind: 'exited', how: 'itself', code: 0, at, reason: null, tail: ['a'] },
  { kind: 'exited', how: 'unseen', code: null, at, reason: null, tail: ['a'] },
  { kind: 'exited', how: 'missed', code: null, at, reason: null, tail: ['a'] },
  { kind: 'exited', how: 'given-up', code: null, at, reason, tail: ['a'] },
  { kind: 'failed', at, failure: { code: 'ETCD_MISSING', data: { version: null } } },
];

describe('the explanation of a node', () => {
  it('tells a restart that was cut short from a stop', () => {
    const { what } = explanationOf({ kind: 'stopped', wasRestarting: true }, 3);
    expect(t(what.key)).toContain('while it restarted this node');
  });

  it.each(states.map((state) => [state.kind, state] as const))('has words for %s', (_kind, state) => {
    const { what, next } = explanationOf(state, 3);
    expect(t(what.key, what.named)).not.toMatch(/\{|undefined/);
    if (next) expect(t(next.key, next.named)).not.toMatch(/\{|undefined/);
  });

  it('shows why it ended and the last lines of its log', () => {
    const explanation = explanationOf(
      { kind: 'exited', how: 'itself', code: 1, at, reason, tail: ['a', 'b'] },
      3,
    );
    expect(explanation.trouble).toEqual({
      kind: 'port-taken',
      next: 'local.trouble.port-taken.next',
      detail: reason.detail,
      failure: null,
    });
    expect(explanation.tail).toEqual(['a', 'b']);
  });

  it('allows that etcd knows a flag and refuses only its value', () => {
    expect(t('local.trouble.flag-unknown.what')).toContain('or its value is wrong');
  });

  it('claims no error of one whose end nobody saw, and says that it may just be started', () => {
    const explanation = explanationOf(
      { kind: 'exited', how: 'missed', code: null, at, reason: null, tail: ['a'] },
      3,
    );
    expect(t(explanation.what.key)).toBe('It has exited, and Quorate has no record of when.');
    expect(explanation.trouble).toBeNull();
    expect(explanation.next?.key).toBe('local.detail.next.exited');
    const watched = explanationOf(
      { kind: 'exited', how: 'unseen', code: null, at, reason: null, tail: [] },
      3,
    );
    expect(t(watched.what.key, watched.what.named)).not.toContain('not running');
  });

  it('shows the last lines of a crash, and not those of a kill that was asked for', () => {
    expect(explanationOf({ ...killed, byUs: false }, 3).tail).toEqual(['last line']);
    expect(explanationOf(killed, 3).tail).toEqual([]);
  });

  it('says how to restore a node that exited because its data was deleted', () => {
    const other = { trouble: 'other', detail: 'failed to purge snap file' } as const;
    const told = explanationOf(
      { kind: 'exited', how: 'itself', code: 1, at, reason: other, tail: [], isDataGone: true },
      3,
    );
    expect(told).toMatchObject({ trouble: null, next: { key: 'local.detail.next.dataGone' } });
  });

  it.each<Trouble>(['data-corrupt', 'data-gone'])(
    'names no other members of %s in a cluster of one',
    (kind) => {
      const next = (size: number) => {
        const told = explanationOf(
          { kind: 'exited', how: 'itself', code: 1, at, reason: { ...reason, trouble: kind }, tail: [] },
          size,
        );
        return told.trouble ? t(told.trouble.next) : '';
      };
      expect(next(1)).toContain('“Restore a snapshot…”');
      expect(next(1)).not.toMatch(/member/);
      expect(next(3)).toMatch(/Replace…/);
      // Nobody knows here whether the others are up, or have it.
      expect(next(3)).not.toMatch(/have the data/);
    },
  );

  it.each<Trouble>([...trouble.options])('says of %s what happened and what to do', (kind) => {
    expect(t(`local.trouble.${kind}.what`)).toMatch(/\.$/);
    expect(t(`local.trouble.${kind}.next`)).toMatch(/\S/);
  });
});

it('an alarm is told without etcd’s text, whose decimal member ID stands nowhere else', () => {
  const alarm = { trouble: 'alarm-nospace', detail: 'memberID:1704761119157726888 alarm:NOSPACE ' } as const;
  const { trouble: told } = explanationOf(
    { kind: 'unhealthy', pid: 1, since: at, reason: alarm, failure: null },
    3,
  );
  expect(told).toMatchObject({ kind: 'alarm-nospace', detail: '' });
});

it('a removed node without data is not given the advice for a member', () => {
  const failure = { code: 'NODE_DATA_GONE', data: { node: 'n3', path: '/data', others: 'few' } } as const;
  expect(asRemoved(explanationOf({ kind: 'failed', at, failure }, 3))).toMatchObject({
    failure: null,
    trouble: { kind: 'removed-from-cluster' },
  });
});
