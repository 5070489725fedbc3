import { rm } from 'node:fs/promises';
import {
  type ClientNews,
  clientSample,
  MAX_TEXT_LENGTH,
  type Moment,
  moment,
  period,
} from '@shared/contract/moments';
import {
  isRecordingStart,
  type LogLine,
  logLine,
  type RecordingHead,
  recordingHead,
} from '@shared/contract/timeline';
import { LATEST } from '@shared/micros';
import * as v from 'valibot';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { FileFormat } from '../../base/files/file-format';
import { openRegular } from '../../base/files/regular-file';
import { sortedInSlices } from '../../base/scheduling/slices';
import { PRIVATE_FILE } from '../../base/files/modes';
import { renamePath } from '../../base/files/rename';
import { fieldsText, type LogRecord } from '../../logs/record';
import { type Chunks, eachLine, MAX_LINE_LENGTH } from './each-line';

/*
 * A recording is lines of JSON: its head, then `[kind, item]` for each moment, sample, outage and log line, each kind in the
 * order of time, then `["end"]`.
 */

export interface Content extends ClientNews {
  readonly head: RecordingHead;
  readonly moments: readonly Moment[];
  readonly lines: readonly LogLine[];
}

/**
 * Format 2 adds the moments of playgrounds, and format 3 `takes-over`, `removed` and `other-cluster`. Format 4 adds
 * `cannot-connect`, the refusal `leads`, and optional fields.
 */
const format = FileFormat.first(recordingHead)
  .next(recordingHead, (head) => head)
  .next(recordingHead, (head) => head)
  .next(recordingHead, (head) => head);
const schemas = { moments: moment, samples: clientSample, outages: period, lines: logLine };
type Kind = keyof typeof schemas;
const KINDS = ['moments', 'samples', 'outages', 'lines'] as const satisfies readonly Kind[];
/** More than the app ever writes, whether from a live timeline or from logs. */
const MAX_ITEMS = { moments: 310_000, samples: 100_000, outages: 100_000, lines: 700_000 };
const item = v.tuple([v.picklist(KINDS), v.unknown()]);
const END = '["end"]';
const WRITTEN_AT_ONCE = 1000;

export function lineOf(record: LogRecord, node: string, at: number): LogLine {
  const text = [record.message, ...fieldsText(record)].join('  ').slice(0, MAX_TEXT_LENGTH);
  return { at, node, level: record.level, text };
}

/** Whether a file begins as a recording does, of whichever version. */
export function isRecording([first]: readonly Buffer[]): boolean {
  return isRecordingStart(first?.toString('utf8', 0, 40) ?? '');
}

/** Writes the whole file or none. Throws as `fileFailure`. */
export function writeRecording(path: string, content: Content): Promise<void> {
  const unfinished = `${path}.tmp`;
  return withFileFailures(path, 'write', async () => {
    const lines = await sortedInSlices(undefined, content.lines, (one, other) => one.at - other.at);
    const file = await openRegular(unfinished, 'replace', PRIVATE_FILE);
    try {
      await file.writeFile(`${JSON.stringify({ version: format.version, ...content.head })}\n`);
      for (const kind of KINDS) {
        const items = { ...content, lines }[kind];
        for (let at = 0; at < items.length; at += WRITTEN_AT_ONCE) {
          const texts = items
            .slice(at, at + WRITTEN_AT_ONCE)
            .map((each) => `${JSON.stringify([kind, each])}\n`);
          await file.writeFile(texts.join(''));
        }
      }
      await file.writeFile(`${END}\n`);
      await file.sync();
      await file.close();
      await renamePath(unfinished, path);
    } finally {
      await file.close();
      await rm(unfinished, { force: true });
    }
  });
}

/** Reads only the first line. Throws as `parseRecording`, and Node's system errors. */
export async function readHead(path: string): Promise<RecordingHead> {
  const file = await openRegular(path, 'read');
  const { buffer, bytesRead } = await file.read(Buffer.alloc(MAX_LINE_LENGTH)).finally(() => file.close());
  return headOf(buffer.toString('utf8', 0, bytesRead).split('\n', 1).join(), path);
}

/** Throws as `parseRecording` and `fileFailure`. */
export function readRecording(path: string, signal?: AbortSignal): Promise<Content> {
  return withFileFailures(path, 'read', async () =>
    parseRecording((await openRegular(path, 'read')).createReadStream(), path, signal),
  );
}

/** Throws FILE_NEWER; RECORDING_DAMAGED for a line that is wrong, out of order or one too many, and for a file that is cut short. */
export async function parseRecording(chunks: Chunks, path: string, signal?: AbortSignal): Promise<Content> {
  const items: { [K in Kind]: v.InferOutput<(typeof schemas)[K]>[] } = {
    moments: [],
    samples: [],
    outages: [],
    lines: [],
  };
  const read: { head: RecordingHead | null; line: number; isWhole: boolean } = {
    head: null,
    line: 0,
    isWhole: false,
  };
  const damaged = (cause?: unknown) => new Failure('RECORDING_DAMAGED', { path, line: read.line }, { cause });
  const take = (text: string) => {
    const [kind, data] = v.parse(item, JSON.parse(text));
    const each = v.parse(schemas[kind], data, { abortEarly: true });
    const alike: (typeof each)[] = items[kind];
    const last = alike.at(-1);
    if (last && 'at' in last && 'at' in each && each.at < last.at) throw new RangeError('order');
    if (('at' in each ? each.at : Math.max(each.from, each.to)) > LATEST) throw new RangeError('time');
    if (alike.push(each) > MAX_ITEMS[kind]) throw new RangeError('count');
  };
  const refuseLong = () => {
    read.line++;
    throw damaged();
  };
  const takeLine = (text: string) => {
    if (read.line++ === 0) read.head = headOf(text, path);
    else if (text === END) read.isWhole = true;
    else {
      try {
        take(text);
      } catch (error) {
        throw damaged(error);
      }
    }
  };
  await eachLine(chunks, signal, takeLine, refuseLong);
  if (!read.head || !read.isWhole) throw damaged();
  return { head: read.head, ...items };
}

function headOf(text: string, path: string): RecordingHead {
  const head = format.parse(text);
  if (head.kind === 'newer')
    throw new Failure('FILE_NEWER', { path, version: head.version, known: head.known });
  if (head.kind === 'damaged' || head.content.to < head.content.from || head.content.to > LATEST)
    throw new Failure('RECORDING_DAMAGED', { path, line: 1 });
  return head.content;
}
