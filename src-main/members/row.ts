import { isDeepStrictEqual } from 'node:util';
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionReason } from '@shared/contract/base/reasons';
import { keepsStatus, type MemberRow, type MemberStatus } from '@shared/contract/members';

/** An observed endpoint. `name` is the name of our node; `running` is whether to ask it at all. */
export interface ObservedEndpoint {
  readonly url: string;
  readonly name: string;
  readonly running: boolean;
}

interface Answer {
  readonly kind: 'answered';
  readonly status: MemberStatus;
  readonly roundTripMs: number;
  readonly at: Date;
}

/** New information about an endpoint. */
export type Outcome =
  | Answer
  | { readonly kind: 'failed'; readonly failure: FailureValue; readonly hidden?: MemberRow['hidden'] }
  /** Its process does not run, so it was not asked. */
  | { readonly kind: 'not-running' }
  /** Its process runs again and has not answered since. */
  | { readonly kind: 'started' };

/** The row of an endpoint that was never asked and has no name yet. */
export function emptyRow(url: string): MemberRow {
  return { endpoint: url, name: '', status: null, failure: null, roundTripMs: null, at: null };
}

/** Whether the endpoint was not asked because its process does not run. */
export function isNotRunning({ failure }: MemberRow): boolean {
  return failure?.code === 'ENDPOINT_UNREACHABLE' && failure.data.reason.kind === 'not-running';
}

/** The row with another name; the same object when it already has that name. */
export function named(row: MemberRow, name: string): MemberRow {
  return row.name === name ? row : { ...row, name };
}

/** What a row says, apart from when and how fast its member answered. */
export function withoutTimes(row: MemberRow): MemberRow {
  return { ...row, roundTripMs: null, at: null };
}

/** What the other members show about a member. */
export interface Marks {
  readonly isUnlisted: boolean;
  readonly isStalled: boolean;
}

/**
 * The row with these marks; the same object when that changes nothing. A voter that answers is never unlisted, because its
 * own member list may be the right one.
 */
export function marked(row: MemberRow, marks: Marks): MemberRow {
  const { isUnlisted: wasUnlisted = false, isStalled: wasStalled = false, ...rest } = row;
  const isUnlisted = marks.isUnlisted && (row.failure !== null || row.status?.isLearner === true);
  const isStalled = marks.isStalled && row.failure === null;
  if (isUnlisted === wasUnlisted && isStalled === wasStalled) return row;
  return { ...rest, ...(isUnlisted && { isUnlisted }), ...(isStalled && { isStalled }) };
}

/**
 * Whether its latest call was answered by a member that knows a leader or hides its status. Asking again would not
 * tell more.
 */
export function isSettled(row: MemberRow): boolean {
  const { status, failure } = row;
  if (failure?.code === 'NO_LEADER') return false;
  return keepsStatus(row) || (failure === null && status !== null && status.leader !== null);
}

/**
 * The row after `outcome`; the same object when nothing changed. While the answer that the row shows `isRecent`, one that
 * differs only in round trip and time does not change it.
 */
export function nextRow(row: MemberRow, outcome: Outcome, isRecent: boolean): MemberRow {
  switch (outcome.kind) {
    case 'answered':
      return answeredRow(row, outcome, isRecent);
    case 'failed':
      return failedRow(row, outcome.failure, outcome.hidden);
    case 'not-running':
      return failedRow(row, unreachable(row, { kind: 'not-running' }));
    case 'started':
      return failedRow(row, row.status === null ? null : unreachable(row, { kind: 'not-answered-yet' }));
  }
}

function answeredRow(row: MemberRow, { status, roundTripMs, at }: Answer, isRecent: boolean): MemberRow {
  if (isRecent && row.failure === null && isDeepStrictEqual(row.status, status)) return row;
  return { endpoint: row.endpoint, name: row.name, status, failure: null, roundTripMs, at: at.toISOString() };
}

function failedRow(row: MemberRow, failure: FailureValue | null, hidden?: MemberRow['hidden']): MemberRow {
  const { hidden: before, ...rest } = row;
  if (isDeepStrictEqual(row.failure, failure) && isDeepStrictEqual(before, hidden)) return row;
  if (!keepsStatus({ failure })) return { ...rest, failure };
  return { ...rest, failure, hidStatus: true, ...(hidden && { hidden }) };
}

function unreachable({ endpoint }: MemberRow, reason: ConnectionReason): FailureValue {
  return { code: 'ENDPOINT_UNREACHABLE', data: { endpoint, reason } };
}
