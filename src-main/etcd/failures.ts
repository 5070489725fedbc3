import { status as Status } from '@grpc/grpc-js';
import type { ConnectionReason, Damage } from '@shared/contract/base/reasons';
import { reasonOfSystemError } from '../base/connection-reason';
import { errorText, Failure, isFailure } from '../base/failure';
import { truncated } from '../base/bytes/truncate';
import { MalformedMessage } from './fields';
import { ANSWER_MIB } from './limits';
import { isTokenRefused, serverFailure } from './server-failures';
import type { RequestSubject } from './request-subject';

/** The facts about a failed call that its failure needs. */
export interface FailedCall {
  readonly endpoint: string;
  /** The method's name, such as `Status`. */
  readonly method: string;
  readonly deadlineMs: number;
  /** Whether our side cancelled it: by the caller's signal, or the end of the channel. */
  readonly cancelled: boolean;
  /** What the request was about. */
  readonly subject?: RequestSubject;
  /** The connection's user. */
  readonly user?: string | null;
  /** Size of the request. */
  readonly bytes?: number;
}

/**
 * The one place that turns errors of gRPC and etcd into failures of the contract: CANCELLED when our side ended
 * the call; ENDPOINT_UNREACHABLE when there was no connection or it broke; DEADLINE_EXCEEDED when no answer came
 * over a working connection; else what `serverFailure` makes of the server's answer.
 */
export function callFailure(error: unknown, call: FailedCall): Failure {
  const { endpoint, method } = call;
  const deadlineMs = Math.round(waitedMsOf(error) ?? call.deadlineMs);
  if (call.cancelled) return new Failure('CANCELLED', { action: method }, { cause: error });
  const damage = error instanceof MalformedMessage ? error.damage : damageTold(error);
  if (damage !== null) {
    const reason = { kind: damage };
    return new Failure('ANSWER_UNREADABLE', { endpoint, action: method, reason }, { cause: error });
  }
  const { code, details } = readError(error);
  const unreachable = (reason: ConnectionReason) =>
    new Failure('ENDPOINT_UNREACHABLE', { endpoint, reason }, { cause: error });

  const server = serverMessage(details);
  if (server === null) {
    if (code === 'UNAVAILABLE') return unreachable(connectionProblem(details));
    if (code === 'CANCELLED' || /^Received RST_STREAM |^No status information /.test(details))
      return unreachable({ kind: 'ended' });
    // A server knows the deadline, and can be the first to say that it has passed.
    if (tellsOfDeadline(code, details) && !isEarly(error)) {
      return neverConnected(details)
        ? unreachable({ kind: 'not-within', ms: deadlineMs })
        : new Failure('DEADLINE_EXCEEDED', { endpoint, afterMs: deadlineMs }, { cause: error });
    }
  }
  const { subject = {}, user = null, bytes = 0 } = call;
  return serverFailure({ endpoint, method, code, message: server ?? details, subject, user, bytes }, error);
}

/** Whether an error's gRPC code or text says that a deadline has passed. */
export function tellsOfDeadline(code: string, text: string): boolean {
  return code === 'DEADLINE_EXCEEDED' || text === 'context deadline exceeded';
}

const early = new WeakSet<Error>();

/** Notes that an error came long before its call's deadline, or on a stream, which has none. It then counts as the server's answer, not as a timeout. */
export function markEarly(error: Error): void {
  early.add(error);
}

function isEarly(error: unknown): boolean {
  return error instanceof Error && early.has(error);
}

/** How long a call with an extended deadline has waited; null for any other call. */
function waitedMsOf(error: unknown): number | null {
  return error instanceof Error && 'waitedMs' in error ? Number(error.waitedMs) : null;
}

/** What gRPC finds wrong with an answer; null when the error is about something else. */
function damageTold(error: unknown): Damage | null {
  if (typeof error !== 'object' || error === null || !('details' in error)) return null;
  if (error.details === 'No message received') return 'empty';
  const { details } = readError(error);
  const [, max] = /^Received message larger than max \(\d+ vs (\d+)\)/.exec(details) ?? [];
  return max !== undefined && Number(max) < ANSWER_MIB * 2 ** 20 ? 'too-large' : null;
}

/** Returns a failure as it is. Calls fail with failures only; anything else is a bug and is rethrown. */
export function asFailure(error: unknown): Failure {
  if (isFailure(error)) return error;
  throw error;
}

/** Whether a call failed because no answer came in its time, with or without a connection. */
export function ranOutOfTime(error: unknown): boolean {
  return readError(error).code === 'DEADLINE_EXCEEDED' && !isEarly(error);
}

/** Whether a call failed only because of its token, and without any effect, so that a new token may help. */
export function wantsNewToken(error: unknown): boolean {
  const server = serverMessage(readError(error).details);
  return server !== null && isTokenRefused(server);
}

/** Whether etcd refused a call to its user, or for lack of one. */
export function isNotPermitted(error: unknown): boolean {
  return /^(?:permission denied|user name is empty)$/.test(serverMessage(readError(error).details) ?? '');
}

/** Whether etcd refused a call because its member has no leader. */
export function isLeaderless(error: unknown): boolean {
  return serverMessage(readError(error).details) === 'no leader';
}

/** Whether a failed call never left this machine because there was no connection to send it on. */
export function wasNeverSent(failure: Failure): boolean {
  if (failure.code !== 'ENDPOINT_UNREACHABLE') return false;
  const { details } = readError(failure.cause);
  if (neverConnected(details)) return true;
  return /No connection established|Name resolution failed|Channel closed before call started/i.test(details);
}

/**
 * The text from etcd itself, without its prefix; null when the text is gRPC's. Old servers wrap etcd's text in
 * gRPC's own.
 */
function serverMessage(details: string): string | null {
  return /^(?:rpc error: code = \w+ desc = )?(?:etcdserver|auth|raft): (.+)$/s.exec(details)?.[1] ?? null;
}

/** Whether a call's time ended before it had a connection: gRPC's details say how far it came. */
export function neverConnected(details: string): boolean {
  return /waiting for (?:LB pick|name resolution)/i.test(details);
}

/** Why there is no connection; where that is unknown, the shortest part of gRPC's text that says it. */
function connectionProblem(details: string): ConnectionReason {
  const known = reasonOfSystemError(details);
  if (known !== undefined) return known;
  // A Unix socket that does not exist.
  if (/\bENOENT\b/.test(details)) return { kind: 'refused' };
  if (/Name resolution failed/i.test(details)) return { kind: 'host-not-found' };
  if (/Connection dropped|socket closed|Connection closed|Channel closed/i.test(details))
    return { kind: 'lost' };
  const lastError = /Last error: (?:Error: )?(.+?)\. Resolution note/s.exec(details)?.[1];
  // Removes gRPC's timestamp, which would make every reason different.
  const detail = (lastError ?? details).replace(/ \(\d{4}-\d\d-\d\dT[\d:.]+Z\)$/, '');
  return { kind: 'said', detail };
}

/** The code of a gRPC error and the beginning of its text; anything else that was thrown counts as UNKNOWN. */
function readError(error: unknown): { code: string; details: string } {
  const code = field(error, 'code');
  const details = field(error, 'details');
  const name = typeof code === 'number' ? Status[code] : undefined;
  return {
    code: name ?? 'UNKNOWN',
    details: truncated(typeof details === 'string' ? details : errorText(error)),
  };
}

function field(value: unknown, name: 'code' | 'details'): unknown {
  return typeof value === 'object' && value !== null && name in value
    ? (value as Readonly<Record<typeof name, unknown>>)[name]
    : undefined;
}
