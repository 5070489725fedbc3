import type { Happening, Moment } from '@shared/contract/moments';
import { fieldOf, type LogRecord } from '../logs/record';
import { raftEvent } from './raft-event';

/** etcd's wording, from 3.4 to 3.7. */
export const STARTING = /^starting an etcd server$/;
const STOPPING = /^received signal; shutting down$/;
const SNAPSHOT_SENT = /^sending database snapshot$/;
const DISCONNECTED = /^lost TCP streaming connection with remote peer$/;
/**
 * Lines within this time belong together: those before a process's start message, or those about one broken link.
 * Microseconds.
 */
const AT_ONCE = 1e6;

/** Turns the lines of one node's log, in their order, into moments. Peers go by their member IDs. */
export class LogReader {
  /** The ID of the node's member, once a line has told it. */
  memberId: string | null = null;
  readonly #node: string;
  readonly #disconnected = new Map<string, number>();
  #joined: { readonly id: string; readonly as: 'learner' | 'voter' } | null = null;
  #lastAt: number | null = null;
  /** The last line before the latest pause in the log. */
  #quietSince: number | null = null;

  constructor(node: string) {
    this.#node = node;
  }

  /** `at` is microseconds since 1970. Null for a line that tells nothing new, as most do. */
  read(record: LogRecord, at: number): Moment | null {
    if (at - (this.#lastAt ?? at) > AT_ONCE) this.#quietSince = this.#lastAt;
    this.#lastAt = at;
    const what = this.#ofRaft(record.message) ?? this.#ofServer(record, at);
    return what && { at, node: this.#node, what, line: record.message };
  }

  #ofRaft(message: string): Happening | null {
    const event = raftEvent(message);
    if (!event) return null;
    const { own, ...what } = event;
    this.memberId = own;
    // A leader says twice that it leads.
    if (what.kind === 'follows' && what.peer === own) return null;
    if (what.kind !== 'joins') return what;
    const before = this.#joined;
    // A voter never becomes a learner, but replays at each start that it was one.
    if (before?.id === own && (before.as === 'voter' || what.as === 'learner')) return null;
    this.#joined = { id: own, as: what.as };
    return what.as === 'learner' || before?.as === 'learner' ? what : null;
  }

  #ofServer(record: LogRecord, at: number): Happening | null {
    const { message } = record;
    if (STARTING.test(message)) return { kind: 'starts', quietSince: this.#quietSince };
    if (STOPPING.test(message)) return { kind: 'stops' };
    const peer = memberIdIn(record, 'remote-peer-id');
    if (peer === null) return null;
    if (SNAPSHOT_SENT.test(message)) return { kind: 'sends-snapshot', peer };
    if (!DISCONNECTED.test(message) || at - (this.#disconnected.get(peer) ?? 0) < AT_ONCE) return null;
    this.#disconnected.set(peer, at);
    return { kind: 'disconnects', peer };
  }
}

/** The member ID in a field of a line; null when it has none. */
export function memberIdIn(record: LogRecord, field: string): string | null {
  return /^[0-9a-f]{1,16}$/.exec(fieldOf(record, field) ?? '')?.[0] ?? null;
}

/** A moment with the name of its peer in place of the member ID, if `names` has it. */
export function withName(moment: Moment, names: ReadonlyMap<string, string>): Moment {
  const { what } = moment;
  if (!('peer' in what)) return moment;
  const peer = names.get(what.peer);
  return peer === undefined ? moment : { ...moment, what: { ...what, peer } };
}
