import type { CallFilter } from '@shared/contract/clients';
import { expect, it, onTestFinished } from 'vitest';
import type { SeenCall } from '../local/relay/traffic/report';
import { CallLog, type LoggedCall } from './call-log';
import { callView } from './call-view';

function call(key: string | null, more: Partial<SeenCall> = {}, client = '7'): LoggedCall {
  const request = { method: 'Put', key: key === null ? null : btoa(key), rangeEnd: null, lease: null };
  const answer = { startedAt: 0, durationMs: 1, status: 0, message: null, revision: '2' };
  const seen = { connection: 'a', reads: [], ...request, ...answer, ...more };
  return { kind: 'call', call: seen, client, process: null, member: `n${client}` };
}

function viewOf(log: CallLog, filter: CallFilter = {}) {
  const view = callView(log, filter);
  onTestFinished(() => view.dispose());
  return () => view.rows(0, view.length);
}

it.each<[string, CallFilter, number[]]>([
  ['a search in any case', { search: Buffer.from('/app') }, [0, 1]],
  ['a search with a capital', { search: Buffer.from('/App') }, [1]],
  ['a search for a message', { search: Buffer.from('no leader') }, [2]],
  ['a glob', { key: '/?pp/[12]' }, [0, 1]],
  ['a lease', { lease: '00ab' }, [1]],
  ['no lease', { lease: 'none' }, [0, 2]],
  ['methods', { methods: ['Range', 'Status'] }, [2]],
  ['a client', { client: '8' }, [2]],
  ['a member and a key', { member: 'n7', key: '*2' }, [1]],
  ['failures', { onlyFailed: true }, [2]],
  ['empty parts', { search: Buffer.of(), key: '', lease: null, methods: [], client: null }, [0, 1, 2]],
])('filters by %s, and always shows a gap', async (_, filter, numbers) => {
  const log = new CallLog();
  const failed = call(null, { method: 'Status', status: 14, message: 'etcdserver: no leader' }, '8');
  log.add([call('/app/1'), call('/App/2', { lease: 'ab' }), failed, { kind: 'skipped', at: '', calls: 9 }]);
  const rows = viewOf(log, filter);
  await expect.poll(() => rows().map(({ seq }) => seq)).toEqual([...numbers, 3]);
});

it('keeps what a paused log shows, and says how many calls found no room', () => {
  const log = new CallLog(3);
  const rows = viewOf(log);
  const calls = (count: number) => Array.from({ length: count }, () => call('a'));
  log.add(calls(5));
  log.pause();
  log.add(calls(10));
  expect(rows().map(({ seq }) => seq)).toEqual([2, 3, 4]);
  expect(log.state).toEqual({ paused: true, waiting: 10 });
  log.resume();
  expect(rows()).toMatchObject([{ seq: 5 }, { seq: 6 }, { seq: 7, kind: 'skipped', calls: 8 }]);
});
