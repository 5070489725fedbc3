import { MAX_NAME_LENGTH } from '@shared/contract/moments';
import { MAX_LANES } from '@shared/contract/timeline';
import { LATEST, microsOf } from '@shared/micros';
import { Failure } from '../../base/failure';
import { fieldOf, type LogRecord } from '../../logs/record';
import { memberIdIn, STARTING } from '../../raft/log-reader';
import { raftEvent } from '../../raft/raft-event';
import { foreignLine } from './foreign-line';

/** Lines of one import, at most: all of them are in memory meanwhile. */
const MAX_LINES = 300_000;
/** Their fields together, at most. Each takes about 50 bytes, however short it is. */
const MAX_FIELDS = 10 * MAX_LINES;
/** Lines of other programs, at most. They are not kept, but each can take 10 µs. */
const MAX_UNREAD = 1_000_000;

/** The lines of one file with one prefix. */
interface Stream {
  /** The best name that is known for it: etcd's own, else that of the prefix, else that of the file. */
  name: string;
  readonly memberIds: Set<string>;
}

export interface ForeignLine {
  readonly at: number;
  readonly file: number;
  readonly record: LogRecord;
  readonly stream: Stream;
  /** Of the member that wrote the line, if the line names it. */
  readonly memberId: string | null;
}

/** Collects lines of logs from elsewhere, and finds out which node wrote each. */
export class ForeignLogs {
  readonly lines: ForeignLine[] = [];
  readonly clusterIds = new Set<string>();
  /** Lines that are not etcd's JSON. */
  unread = 0;
  #fields = 0;
  readonly #streams = new Map<string, Stream>();
  /** By member ID; null until the member has published its name. */
  readonly #published = new Map<string, string | null>();

  /** Throws IMPORT_REFUSED. */
  take(file: number, fileName: string, text: string): void {
    const line = foreignLine(text);
    const at = microsOf(line?.record.at ?? '');
    if (!line || !(at > 0 && at < LATEST)) {
      if (text.trim() !== '') this.unread++;
      if (this.unread > MAX_UNREAD) throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
      return;
    }
    const { source, record } = line;
    const key = `${file} ${source}`;
    const stream = this.#streams.get(key) ?? {
      name: source || fileName.replace(/\.\w+$/, ''),
      memberIds: new Set(),
    };
    this.#streams.set(key, stream);
    stream.name = startedAs(record) ?? stream.name;
    const memberId = raftEvent(record.message)?.own ?? memberIdIn(record, 'local-member-id');
    if (memberId !== null && memberId !== '0') {
      stream.memberIds.add(memberId);
      const [, name] = /^\{Name:(\S+) /.exec(fieldOf(record, 'local-member-attributes') ?? '') ?? [];
      this.#published.set(memberId, name ?? this.#published.get(memberId) ?? null);
    }
    const clusterId = memberIdIn(record, 'cluster-id');
    if (clusterId !== null && clusterId !== '0') this.clusterIds.add(clusterId);
    this.lines.push({ at, file, record, stream, memberId });
    this.#fields += record.fields.length;
    if (this.lines.length > MAX_LINES || this.#fields > MAX_FIELDS)
      throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
    if (this.#published.size > MAX_LANES) throw new Failure('IMPORT_REFUSED', { why: 'too-many-nodes' });
  }

  /** The name of each member, by its ID. One without a name of its own goes by its ID. */
  names(): ReadonlyMap<string, string> {
    const ofStreams = new Map<string, string>();
    for (const { memberIds, name } of this.#streams.values()) {
      const [id = ''] = memberIds;
      if (memberIds.size === 1 && !ofStreams.has(id)) ofStreams.set(id, name);
    }
    const guesses = [...this.#published].map(([id, published]) => ({
      id,
      isSure: published !== null,
      name: (published ?? ofStreams.get(id) ?? '').slice(0, MAX_NAME_LENGTH),
    }));
    const isUnique = (name: string) =>
      name !== '' && guesses.filter((each) => each.name === name).length === 1;
    return new Map(guesses.map(({ id, isSure, name }) => [id, isSure || isUnique(name) ? name : id]));
  }
}

/** The node that wrote a line; null when neither the line nor its place shows it. */
export function writerOf(
  { memberId, stream, record }: ForeignLine,
  names: ReadonlyMap<string, string>,
): string | null {
  const own = names.get(memberId ?? '');
  if (own !== undefined) return own;
  const possible = [...new Set([...stream.memberIds].map((id) => names.get(id)))];
  if (possible.length === 1) return possible[0] ?? null;
  const started = startedAs(record);
  return possible.find((name) => name === started) ?? null;
}

function startedAs(record: LogRecord): string | null {
  return STARTING.test(record.message) ? fieldOf(record, 'name') : null;
}
