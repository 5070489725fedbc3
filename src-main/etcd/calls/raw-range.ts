import { create, type DescMethodUnary } from '@bufbuild/protobuf';
import type { BytesValue, BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { KeyRun } from '../../base/bytes/key-run';
import { MalformedMessage, Fields } from '../fields';
import type { RangeRequest, RangeRequestSchema, RangeResponse } from '../gen/kv_pb';
import { KV, RangeResponseSchema } from '../gen/kv_pb';
import { MAX_FIELDS, MAX_OTHER_FIELDS } from '../limits';
import { decodeKeyValue } from '../key-value';
import { decodedBy, decodedHeader, rawOutput } from '../client/answer';
import type { Landmark } from '../client/lineage';

/**
 * Range with an undecoded answer, which `rawPage` reads key by key. Decoding 100,000 keys to messages blocks the
 * event loop for 60 ms (measured, without values, on an idle machine).
 */
export const rawRange: DescMethodUnary<typeof RangeRequestSchema, typeof BytesValueSchema> = {
  ...KV.method.range,
  output: rawOutput(KV.method.range.input, checkPage),
};

/** Range with a faster decoder, for pages of many keys with their values. */
export const pageRange = { ...KV.method.range, output: decodedBy(RangeResponseSchema, decodeRange) };

/** Field numbers of RangeResponse, and of a KeyValue's key. */
const HEADER = 1;
const KVS = 2;
const MORE = 3;
const COUNT = 4;
const KEY = 1;
/** The first bytes of a KeyValue's two revisions, and the most that both take. */
const CREATE_REVISION_TAG = 0x10;
const MOD_REVISION_TAG = 0x18;
const REVISIONS_BYTES = 22;

/** Keys in an answer without a limit, at most. That is a part of a stream, which etcd keeps at about 1.5 MiB. */
const MAX_UNASKED = 500_000;

type Explain = (error: MalformedMessage) => Error;
type Runs = Generator<KeyRun, Landmark | null, void>;

/** The answer of a `rawRange`. */
export interface RawPage {
  /** The store's revision at the time of the answer. */
  readonly revision: bigint;
  /** All keys of the range, including those beyond the limit. */
  readonly count: number;
  readonly more: boolean;
  /** Keys in this page. */
  readonly length: number;
  /** null when the page is empty. */
  readonly lastKey: Uint8Array | null;
  /**
   * Yields its keys, and returns the one that was put last. Each run is valid until the next. Throws MalformedMessage, or what
   * `explain` makes of it, also when a key is out of order.
   */
  runs(explain?: Explain): Runs;
}

/** Scans the answer to a request for the keys from `first` on once: 2 ms for 100,000 keys. Throws MalformedMessage. */
export function rawPage({ value: bytes }: BytesValue, first: Uint8Array): RawPage {
  let [revision, count, more, length, last, end] = [0n, 0, false, 0, 0, 0];
  const fields = new Fields(bytes, 0, bytes.length);
  while (fields.next()) {
    if (fields.no === KVS) {
      length++;
      last = fields.start;
      end = fields.end;
    } else if (fields.no === HEADER)
      revision = decodedHeader(bytes.subarray(fields.start, fields.end)).revision;
    else if (fields.no === MORE) more = fields.value !== 0;
    else if (fields.no === COUNT) count = fields.value;
  }
  const lastKey = length === 0 ? null : keyField(new Fields(bytes, last, end)).view();
  return { revision, count, more, length, lastKey, runs: (explain) => runsOf(bytes, first, explain) };
}

function decodeRange(bytes: Uint8Array): RangeResponse {
  const answer = create(RangeResponseSchema);
  const fields = new Fields(bytes, 0, bytes.length);
  for (let read = 0; fields.next(); read++) {
    if (read === MAX_FIELDS) throw new MalformedMessage('too-many-fields');
    if (fields.no === KVS) answer.kvs.push(decodeKeyValue(fields));
    else if (fields.no === HEADER) answer.header = decodedHeader(fields.view());
    else if (fields.no === MORE) answer.more = fields.flag;
    else if (fields.no === COUNT) answer.count = fields.int64;
  }
  return answer;
}

function* runsOf(bytes: Uint8Array, first: Uint8Array, explain?: Explain): Runs {
  const fields = new Fields(bytes, 0, bytes.length);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const run = new KeyRun(view);
  let last: Fields | null = null;
  const newest = { start: 0, end: 0, revision: 0 };
  const fill = () => {
    run.clear();
    while (!run.isFull && fields.next()) {
      if (fields.no !== KVS) continue;
      const key = keyField(fields.inside());
      if (last ? !isBefore(view, last, key) : Buffer.compare(key.view(), first) < 0)
        throw new MalformedMessage('order');
      run.add(key.start, key.end);
      last = key;
      const revision = modRevisionIn(bytes, key.end, fields.end);
      if (revision <= newest.revision) continue;
      newest.start = key.start;
      newest.end = key.end;
      newest.revision = revision;
    }
    return run.count > 0;
  };
  try {
    while (fill()) yield run;
  } catch (error) {
    throw explain && error instanceof MalformedMessage ? explain(error) : error;
  }
  if (newest.revision === 0 || !Number.isSafeInteger(newest.revision)) return null;
  return { kind: 'put', key: bytes.subarray(newest.start, newest.end), modRevision: BigInt(newest.revision) };
}

/**
 * Reads a KeyValue from the end of its key; 0 unless the fields are in etcd's order. `Fields` would take 0.25 s more for a
 * million keys.
 */
function modRevisionIn(bytes: Uint8Array, start: number, limit: number): number {
  const end = Math.min(limit, start + REVISIONS_BYTES);
  let at = start;
  if (bytes[at++] !== CREATE_REVISION_TAG) return 0;
  while (at < end && (bytes[at] ?? 0) >= 0x80) at++;
  if (bytes[++at] !== MOD_REVISION_TAG) return 0;
  for (let revision = 0, factor = 1; ++at < end; factor *= 0x80) {
    const byte = bytes[at] ?? 0;
    revision += (byte & 0x7f) * factor;
    if (byte < 0x80) return revision;
  }
  return 0;
}

/** Compares two keys of an answer in place, four bytes at a time: `Buffer.compare` takes 0.2 s for a million. */
function isBefore(view: DataView, one: Fields, other: Fields): boolean {
  const max = Math.min(one.end - one.start, other.end - other.start);
  let at = 0;
  while (at + 4 <= max && view.getInt32(one.start + at, true) === view.getInt32(other.start + at, true))
    at += 4;
  while (at < max && view.getUint8(one.start + at) === view.getUint8(other.start + at)) at++;
  return at < max
    ? view.getUint8(one.start + at) < view.getUint8(other.start + at)
    : other.start + at < other.end;
}

/** Moves to the key of a KeyValue: its first field, as every etcd writes it. */
function keyField(fields: Fields): Fields {
  if (fields.next() && fields.no === KEY && fields.hasLength) return fields;
  throw new MalformedMessage('no-key');
}

/**
 * Throws MalformedMessage unless the answer can be walked through and lets a listing advance: it may promise more keys
 * only when it is full. The keys are checked as they are read, because checking 500,000 here would block the event loop
 * for a tenth of a second.
 */
export function checkPage(bytes: Uint8Array, { limit }: Pick<RangeRequest, 'limit'>): void {
  const fields = new Fields(bytes, 0, bytes.length);
  const max = limit > 0n ? Number(limit) : MAX_UNASKED;
  let [length, others, more] = [0, 0, false];
  while (fields.next()) {
    const { no, start, end, value, hasLength } = fields;
    if (no !== KVS && ++others > MAX_OTHER_FIELDS) throw new MalformedMessage('too-many-fields');
    if (no === MORE) more = value !== 0;
    if (no === COUNT && !Number.isSafeInteger(value)) throw new MalformedMessage('count');
    if (no !== HEADER && no !== KVS) continue;
    if (!hasLength) throw new MalformedMessage('no-message');
    if (no === HEADER) decodedHeader(bytes.subarray(start, end));
    else if (++length > max) throw new MalformedMessage('too-many-fields');
  }
  if (more && length < limit) throw new MalformedMessage('more');
}
