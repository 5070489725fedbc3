import type { CallListener, Outcome } from '../grpc/grpc-connection';
import type { MessageStart } from '../grpc/message-start';
import { Call, type CallContext, endUnanswered, OK } from './call';
import { leaseIn, NO_SUBJECT } from './subject';
import type { Lease } from './traffic-log';

/** The field of LeaseKeepAliveResponse. */
const TTL = 3;

/** Follows the renewals of one LeaseKeepAlive stream. */
export class RenewalStream implements CallListener {
  readonly #context: CallContext;
  /** etcd answers them in this order. */
  readonly #requested: { readonly lease: Lease; readonly call: Call }[] = [];

  constructor(context: CallContext) {
    this.#context = context;
  }

  request(message: MessageStart): void {
    const { log, connection } = this.#context;
    const id = leaseIn(message, 1) ?? '0';
    const call = new Call(this.#context, 'LeaseKeepAlive', { ...NO_SUBJECT, lease: id });
    this.#requested.push({ lease: log.renewed(connection, id, call.startedAt), call });
  }

  answer(message: MessageStart): void {
    const requested = this.#requested.shift();
    if (!requested) return;
    requested.lease.ttl = Math.max(0, Number(message.int64(TTL)));
    this.#context.log.leaseChanged(requested.lease);
    requested.call.answer(message);
    requested.call.end(OK);
  }

  end(outcome: Outcome, isByClient: boolean): void {
    const calls = this.#requested.map(({ call }) => call);
    endUnanswered(this.#context, { method: 'LeaseKeepAlive', calls }, { outcome, isByClient });
  }
}
