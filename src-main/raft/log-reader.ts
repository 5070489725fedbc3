import { type Happening, MAX_TEXT_LENGTH, type Moment, type RaftRole } from '@shared/contract/moments';
import { fieldOf, type LogRecord } from '../logs/record';
import { raftEvent } from './raft-event';

/** etcd's wording, in the JSON of 3.4 to 3.7, then in the plain text of 3.3 and 3.4. */
const STARTING = /^starting an etcd server$|^name = (\S+)$/;
const STOPPING = /^received signal; shutting down$|^received \w+ signal, shutting down/;
const SNAPSHOT_SENT = /^sending database snapshot$|^start to send database snapshot /;
const DISCONNECTED = /^lost (?:the )?TCP streaming connection with /;
const PROBE_FAILED = /^prober detected unhealthy status$|^health check for peer \w+ could not connect/;
/** Plain text has no fields, and names the peer in its message. */
const PEER = / (?:peer|to) ([0-9a-f]{1,16})\b/;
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
  /** The peers that it could not connect to since it last had a leader. */
  readonly #unreachable = new Set<string>();
  #role: RaftRole | null;
  #lastAt: number | null = null;
  /** The last line before the latest pause in the log. */
  #quietSince: number | null = null;

  /** `role` is the node's role before its first line, if that is known. */
  constructor(node: string, role: RaftRole | null = null) {
    this.#node = node;
    this.#role = role;
  }

  /** `at` is microseconds since 1970. Null for a line that tells nothing new, as most do. */
  read(record: LogRecord, at: number): Moment | null {
    if (at - (this.#lastAt ?? at) > AT_ONCE) this.#quietSince = this.#lastAt;
    this.#lastAt = at;
    const what = this.#ofRaft(record.message) ?? this.#ofServer(record, at);
    return what && { at, node: this.#node, what, line: record.message.slice(0, MAX_TEXT_LENGTH) };
  }

  #ofRaft(message: string): Happening | null {
    const event = raftEvent(message);
    if (!event) return null;
    const { own, ...what } = event;
    this.memberId = own;
    if (what.kind === 'became') this.#role = what.role;
    if (what.kind === 'follows') this.#unreachable.clear();
    if (what.kind === 'votes' && what.refusal === 'hears-leader') {
      // Raft logs the same line for a leader. Where the role is not known, its vote for itself shows it.
      const leads = this.#role ? this.#role === 'leader' : message.includes(`vote: ${own}]`);
      return leads ? { ...what, refusal: 'leads' } : what;
    }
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
    const peer = memberIdIn(record, 'remote-peer-id') ?? PEER.exec(message)?.[1];
    if (peer === undefined) return null;
    if (PROBE_FAILED.test(message)) return this.#cannotConnect(peer, fieldOf(record, 'error') ?? message);
    if (SNAPSHOT_SENT.test(message)) return { kind: 'sends-snapshot', peer };
    if (!DISCONNECTED.test(message) || at - (this.#disconnected.get(peer) ?? 0) < AT_ONCE) return null;
    this.#disconnected.set(peer, at);
    return { kind: 'disconnects', peer };
  }

  /** etcd repeats the line every five seconds. It counts once, and only where it explains why a candidate cannot win. */
  #cannotConnect(peer: string, error: string): Happening | null {
    const isStanding = this.#role === 'pre-candidate' || this.#role === 'candidate';
    if (!isStanding || this.#unreachable.has(peer)) return null;
    this.#unreachable.add(peer);
    return { kind: 'cannot-connect', peer, isRefused: error.includes('refused') };
  }
}

/** The node's name, if the line says that it starts. */
export function startedAs(record: LogRecord): string | null {
  const start = STARTING.exec(record.message);
  return start && (start[1] ?? fieldOf(record, 'name'));
}

/** The member ID in a field of a line; null when it has none. */
export function memberIdIn(record: LogRecord, field: string): string | null {
  return /^[0-9a-f]{1,16}$/.exec(fieldOf(record, field) ?? '')?.[0] ?? null;
}

/** A moment with names in place of its member IDs, as far as `names` has them. */
export function withName(moment: Moment, names: ReadonlyMap<string, string>): Moment {
  const { what } = moment;
  if (!('peer' in what)) return moment;
  const peer = names.get(what.peer) ?? what.peer;
  if (what.kind === 'follows' && what.former !== undefined)
    return { ...moment, what: { ...what, peer, former: names.get(what.former) ?? what.former } };
  return peer === what.peer ? moment : { ...moment, what: { ...what, peer } };
}
