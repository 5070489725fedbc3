import type { CallListener, Outcome } from '../grpc/grpc-connection';
import type { MessageStart } from '../grpc/message-start';
import { now } from './clock';
import { leaseIn, NO_SUBJECT, revisionIn, type Subject, subjectOf } from './subject';
import type { TrafficLog } from './traffic-log';

export const OK: Outcome = { status: 0, message: null };

/** Where the calls of one connection are noted. */
export interface CallContext {
  readonly log: TrafficLog;
  readonly connection: string;
}

/** A call with one request, or one request of a stream with its answer. */
export class Call implements CallListener {
  readonly startedAt = now();
  readonly #context: CallContext;
  readonly #method: string;
  #subject: Subject;
  #revision: string | null = null;

  constructor(context: CallContext, method: string, subject = NO_SUBJECT) {
    this.#context = context;
    this.#method = method;
    this.#subject = subject;
  }

  request(message: MessageStart): void {
    this.#subject = subjectOf(this.#method, message);
    const { lease } = this.#subject;
    if (this.#method === 'LeaseRevoke' && lease !== null) this.#context.log.revoked(lease);
  }

  answer(message: MessageStart): void {
    // Only the answers of RangeStream have their header one level down.
    this.#revision ??= revisionIn((this.#method === 'RangeStream' && message.inside(1)) || message);
    if (this.#method === 'LeaseGrant') this.#subject = { ...NO_SUBJECT, lease: leaseIn(message, 2) };
  }

  end({ status, message }: Outcome): void {
    const { log, connection } = this.#context;
    if (!log.isFollowed) return;
    const { key, rangeEnd, lease, reads } = this.#subject;
    log.called({
      connection,
      method: this.#method,
      key,
      rangeEnd,
      lease,
      reads,
      startedAt: this.startedAt,
      durationMs: Math.max(0, now() - this.startedAt),
      status,
      message,
      revision: this.#revision,
    });
  }
}

/** Ends the requests of a stream that got no answer. If a stream fails without any, its failure is a call of its own. */
export function endUnanswered(
  context: CallContext,
  { method, calls }: { readonly method: string; readonly calls: readonly Call[] },
  { outcome, isByClient }: { readonly outcome: Outcome; readonly isByClient: boolean },
): void {
  const isDone = outcome.status === OK.status;
  for (const call of calls) call.end(isDone ? { status: 'lost', message: null } : outcome);
  if (calls.length === 0 && !isDone && !isByClient) new Call(context, method).end(outcome);
}
