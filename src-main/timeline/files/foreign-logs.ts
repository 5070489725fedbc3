import { MAX_NAME_LENGTH } from '@shared/contract/moments';
import { MAX_LANES } from '@shared/contract/timeline';
import { MAX_LINES } from '@shared/log-lines';
import { LATEST, microsOf } from '@shared/micros';
import { Failure } from '../../base/failure';
import { fieldOf, type LogRecord } from '../../logs/record';
import { memberIdIn, startedAs } from '../../raft/log-reader';
import { raftEvent, writerIn } from '../../raft/raft-event';
import { type ForeignRecord, foreignRecords } from './foreign-line';

/** The fields of all lines together, at most. Each takes about 50 bytes, however short it is. */
const MAX_FIELDS = 10 * MAX_LINES;

/** The lines of one file with one prefix. */
interface Stream {
  /** The best name that is known for it: etcd's own, else that of the prefix, else that of the file. */
  name: string;
  readonly memberIds: Set<string>;
  /** Of its latest line. */
  at: number;
  isJson: boolean;
}

export interface ForeignLine {
  readonly at: number;
  readonly file: number;
  readonly record: LogRecord;
  readonly stream: Stream;
  /** Of the member that wrote the line, if the line names it. */
  readonly memberId: string | null;
  /** Whether it is a line of Raft whose time has no fraction of a second. */
  readonly isRounded: boolean;
}

/** Collects lines of logs from elsewhere, and finds out which node wrote each. */
export class ForeignLogs {
  readonly lines: ForeignLine[] = [];
  readonly clusterIds = new Set<string>();
  /** Lines that are not etcd's. */
  unread = 0;
  /** Lines whose end is missing. */
  cut = 0;
  #fields = 0;
  readonly #streams = new Map<string, Stream>();
  /** By member ID; null until the member has published its name. */
  readonly #published = new Map<string, string | null>();

  /** `around` is a time near that of the logs, for lines without a year. Milliseconds since 1970. */
  constructor(private readonly around = Date.now()) {}

  /** Throws IMPORT_REFUSED. */
  take(file: number, fileName: string, text: string): void {
    const records = foreignRecords(text, this.around);
    if (records.length === 0 && text.trim() !== '') this.unread++;
    for (const record of records) this.#add(file, fileName, record);
  }

  #add(file: number, fileName: string, { source, record, form, isCut }: ForeignRecord): void {
    const key = `${file} ${source}`;
    const stream = this.#streams.get(key) ?? {
      name: source || fileName.replace(/\.gz$/, '').replace(/\.log\b.*$|\.\w+$/, ''),
      memberIds: new Set(),
      at: 0,
      isJson: false,
    };
    if (isCut) this.cut++;
    const at = microsOf(record.at ?? '');
    // Between lines of JSON, other output has only the journal's time, whose zone is not known.
    if (!(at > 0 && at < LATEST) || (form === 'journal' && stream.isJson)) {
      if (!isCut) this.unread++;
      return;
    }
    this.#streams.set(key, stream);
    stream.name = startedAs(record) ?? stream.name;
    const event = raftEvent(record.message);
    const memberId = event?.own ?? memberIdIn(record, 'local-member-id') ?? writerIn(record.message);
    if (memberId !== null && memberId !== '0') {
      stream.memberIds.add(memberId);
      const [, name] = /^\{Name:(\S+) /.exec(fieldOf(record, 'local-member-attributes') ?? '') ?? [];
      this.#published.set(memberId, name ?? this.#published.get(memberId) ?? null);
    }
    const clusterId = memberIdIn(record, 'cluster-id');
    if (clusterId !== null && clusterId !== '0') this.clusterIds.add(clusterId);
    const isRounded = form !== 'json' && at % 1e6 === 0;
    // A line in whole seconds was not written before the line above it.
    stream.at = isRounded && stream.at - at < 1e6 ? Math.max(at, stream.at) : at;
    stream.isJson = form === 'json';
    this.lines.push({
      at: stream.at,
      file,
      record,
      stream,
      memberId,
      isRounded: isRounded && event !== null,
    });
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
