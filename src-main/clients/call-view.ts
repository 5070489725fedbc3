import type { CallFilter, CallLogRow } from '@shared/contract/clients';
import { readLeaseId } from '@shared/lease-id';
import type { ListSource } from '../base/list';
import { LogView } from '../base/log-view/log-view';
import { patternOf, searchingFor } from '../base/search/pattern';
import type { CallLog, LogEntry, LoggedCall } from './call-log';
import { isoTime, keyBytes } from './seen-values';

type Test = (logged: LoggedCall) => boolean;

/** The calls of a log that match a filter, and all its gaps. ESCAPE_INVALID. */
export function callView(log: CallLog, filter: CallFilter): ListSource<CallLogRow> {
  const tests = testsOf(filter);
  const matches = (entry: LogEntry) => entry.kind !== 'call' || tests.every((test) => test(entry));
  return new LogView(log, { matches: tests.length > 0 ? matches : null, rowOf });
}

/** The cheapest come first. */
function testsOf({ client, member, methods = [], onlyFailed, lease, key, search }: CallFilter): Test[] {
  const tests: Test[] = [];
  if (client) tests.push((logged) => logged.client === client);
  if (member) tests.push((logged) => logged.member === member);
  if (methods.length > 0) tests.push(({ call }) => methods.includes(call.method));
  if (onlyFailed) tests.push(({ call }) => call.status !== 0);
  if (lease) tests.push(byLease(lease));
  if (key) tests.push(byKey(key));
  if (search?.length) tests.push(bySearch(search));
  return tests;
}

function byLease(lease: string): Test {
  if (lease === 'any') return ({ call }) => call.lease !== null;
  const id = lease === 'none' ? null : readLeaseId(`0x${lease}`);
  return ({ call }) => call.lease === id;
}

function byKey(glob: string): Test {
  const fits = patternOf(glob);
  return ({ call }) => call.key !== null && fits(keyBytes(call.key));
}

function bySearch(search: Uint8Array): Test {
  const contains = searchingFor(search);
  return ({ call: { key, method, message } }) =>
    contains(keyBytes(key ?? '')) || contains(Buffer.from(`${method}\n${message ?? ''}`));
}

function rowOf(seq: number, entry: LogEntry): CallLogRow {
  if (entry.kind !== 'call') return { ...entry, seq };
  const { call, ...origin } = entry;
  const { method, key, rangeEnd, lease, startedAt, durationMs, status, message, revision } = call;
  const range = key === null ? null : { key: keyBytes(key), rangeEnd: keyBytes(rangeEnd ?? '') };
  return {
    ...origin,
    seq,
    at: isoTime(startedAt),
    method,
    range,
    lease,
    durationMs,
    status,
    message,
    revision,
  };
}
