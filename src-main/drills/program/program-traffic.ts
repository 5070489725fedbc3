import type { FaultKind, ProgramCalls } from '@shared/contract/program-drills';
import type { SeenCall, SeenConnection, TrafficReport } from '../../local/relay/traffic/report';
import { CallCounts } from './call-counts';
import { Outages } from './outages';

/** What a drill did to some nodes. It began at `from` and was done at `to`, in milliseconds since 1970. */
export interface Fault {
  readonly kind: FaultKind;
  readonly nodes: readonly string[];
  readonly from: number;
  readonly to: number;
}

/** They last as long as the program wants, so their duration is no wait for etcd. */
const BLOCKING = new Set(['Lock', 'Campaign', 'Observe', 'Snapshot']);
const STREAMS = new Set(['Watch', 'LeaseKeepAlive']);
/**
 * gRPC's statuses with which a healthy etcd refuses a request: InvalidArgument, NotFound, AlreadyExists, PermissionDenied,
 * FailedPrecondition, OutOfRange and Unimplemented. They are failures, but begin no outage.
 */
const REFUSALS = new Set<SeenCall['status']>([3, 5, 6, 7, 9, 11, 12]);
/** A program that connects for each call still uses a member this long afterwards. Milliseconds. */
const USES_FOR_MS = 2000;

const endOf = ({ startedAt, durationMs }: SeenCall) => startedAt + durationMs;

/** What a program's calls meet during a drill, from the relay's reports. Times are milliseconds since 1970. */
export class ProgramTraffic {
  readonly counts = new CallCounts();
  readonly protocols = new Set<SeenConnection['protocol']>();
  readonly #outages = new Outages();
  readonly #faults: readonly Fault[];
  readonly #memberAt: (port: number) => string;
  /** The member of each connection that is open, or ends in the report at hand. */
  readonly #connections = new Map<string, string>();
  /** When the latest connection to each member ended; 0 before one has. */
  readonly #leftAt = new Map<string, number>();
  readonly #met: (Fault & Pick<ProgramCalls['faults'][number], 'isTouched' | 'success'>)[] = [];
  /** How many of them a success has followed. */
  #overcome = 0;
  #wasSteady = false;
  #succeededAfter = 0;
  #deliveredAfter = 0;
  #watchedAt = 0;
  #skipped = 0;
  #at = 0;

  /** @param faults Grows as the drill goes on. */
  constructor(faults: readonly Fault[], memberAt: (port: number) => string) {
    this.#faults = faults;
    this.#memberAt = memberAt;
  }

  get hasConnected(): boolean {
    return this.#leftAt.size > 0;
  }

  /** Whether it has had no success since a failure, or since its next call was due. */
  get isWaiting(): boolean {
    return this.#outages.isOpen;
  }

  get calls(): ProgramCalls {
    return {
      members: [...this.#leftAt.keys()].sort(),
      ...this.counts.tables,
      skipped: this.#skipped,
      outage: this.#outages.longest(this.#at),
      faults: this.#met.map(({ kind, nodes, isTouched, success }) => ({
        kind,
        nodes: [...nodes],
        isTouched,
        success,
      })),
    };
  }

  /**
   * Whether it is known to work again. A program that called steadily must have a success after the steps. For any other,
   * a success or a watch's event after the last fault will do, or a watch that it opened since the first fault.
   */
  worksAfter(stepsEndedAt: number): boolean {
    if (this.isWaiting) return false;
    if (this.#wasSteady) return this.#succeededAfter >= stepsEndedAt;
    if (this.#watchedAt >= (this.#faults[0]?.from ?? Infinity)) return true;
    return Math.max(this.#succeededAfter, this.#deliveredAfter) >= (this.#faults.at(-1)?.to ?? stepsEndedAt);
  }

  take({ at, connections, watches, calls, skipped }: TrafficReport): void {
    for (const { id, port, protocol, end } of connections) {
      const member = this.#memberAt(port);
      this.#connections.set(id, member);
      this.#leftAt.set(member, Math.max(this.#leftAt.get(member) ?? 0, end?.at ?? 0));
      this.protocols.add(protocol);
    }
    for (const call of [...calls].sort((one, other) => endOf(one) - endOf(other))) {
      this.#meetFaults(endOf(call));
      this.#takeCall(call);
    }
    this.#meetFaults(at);
    for (const { id, end } of connections) if (end) this.#connections.delete(id);
    if (watches.some(({ lastRevision, end }) => lastRevision !== null && !end))
      this.#deliveredAfter = this.#at;
    this.#skipped += skipped;
    this.#at = at;
  }

  #meetFaults(until: number): void {
    for (const fault of this.#faults.slice(this.#met.length)) {
      if (fault.to > until) return;
      const open = new Set(this.#connections.values());
      const isTouched = fault.nodes.some(
        (node) => open.has(node) || (this.#leftAt.get(node) ?? -Infinity) >= fault.from - USES_FOR_MS,
      );
      if (this.#met.length === 0) this.#wasSteady = this.#outages.isSteadyAt(fault.from);
      if (isTouched) this.#outages.lostMember(fault.from);
      this.#met.push({ ...fault, isTouched, success: null });
    }
  }

  #takeCall(call: SeenCall): void {
    const { method, status, key, lease, startedAt, connection } = call;
    // A stream that ends with no request pending is reported as a call, too.
    const isOpenEnded = BLOCKING.has(method) || (STREAMS.has(method) && key === null && lease === null);
    const to = endOf(call);
    const from = isOpenEnded ? to : startedAt;
    this.counts.add(call);
    if (status !== 0) {
      if (!REFUSALS.has(status) && !(isOpenEnded && status === 'cancelled')) this.#outages.failed(from);
      return;
    }
    this.#outages.succeeded(from, to);
    this.#succeededAfter = Math.max(this.#succeededAfter, from);
    if (method === 'Watch') this.#watchedAt = from;
    const member = this.#connections.get(connection) ?? '';
    for (const fault of this.#met.slice(this.#overcome).filter((each) => each.to <= from)) {
      fault.success = { member, after: Math.round((to - fault.to) * 1000) };
      this.#overcome++;
    }
  }
}
