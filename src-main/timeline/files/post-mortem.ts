import type { Moment } from '@shared/contract/moments';
import type { LogLine } from '@shared/contract/timeline';
import { Failure } from '../../base/failure';
import { eachInSlices, sortedInSlices } from '../../base/scheduling/slices';
import { LogReader, withName } from '../../raft/log-reader';
import { estimateClocks } from './clocks';
import { eachLine } from './each-line';
import { type ForeignLine, ForeignLogs, writerOf } from './foreign-logs';
import { type Content, lineOf } from './recording-file';
import type { UploadedFile } from './upload';

/** A line, and the node that wrote it. */
interface Written extends Pick<ForeignLine, 'at' | 'record'> {
  readonly node: string;
}

const byTime = (one: { readonly at: number }, other: { readonly at: number }) => one.at - other.at;

/**
 * Makes a recording of the JSON logs of a cluster elsewhere (etcd 3.4 to 3.7), in several files or in one, and corrects clocks that
 * differ. Works in slices. Throws IMPORT_REFUSED, and as `signal` does.
 */
export async function postMortem(files: readonly UploadedFile[], signal?: AbortSignal): Promise<Content> {
  const logs = new ForeignLogs();
  for (const [file, { name, chunks }] of files.entries())
    await eachLine(chunks, signal, (text) => logs.take(file, name, text));
  if (logs.lines.length === 0) throw new Failure('IMPORT_REFUSED', { why: 'no-json' });
  const names = logs.names();
  const nodes = [...new Set(names.values())].sort();
  const { written, nameless } = await attribute(logs.lines, names, signal);
  const clocks = await estimateClocks(nodes, await momentsOf(written, names, signal), signal);
  const shifts = new Map(
    clocks.map(({ node, ahead, isCorrected }) => [node, isCorrected ? (ahead ?? 0) : 0]),
  );
  const shifted = written.map((line) => ({
    ...line,
    at: Math.max(0, line.at - (shifts.get(line.node) ?? 0)),
  }));
  const corrected = await sortedInSlices(signal, shifted, byTime);
  const moments = await momentsOf(corrected, names, signal);
  if (moments.every(({ line }) => line === null)) throw new Failure('IMPORT_REFUSED', { why: 'no-raft' });
  const lines: LogLine[] = [];
  await eachInSlices(signal, corrected, ({ record, node, at }) => lines.push(lineOf(record, node, at)));
  const origin = {
    kind: 'logs',
    clocks,
    skipped: logs.unread + nameless,
    clusters: logs.clusterIds.size,
  } as const;
  const head = {
    recording: nodes.join(', ').slice(0, 200),
    origin,
    from: lines[0]?.at ?? 0,
    to: lines.at(-1)?.at ?? 0,
  };
  return { head, moments, samples: [], outages: [], lines };
}

/** The lines whose node is known, in order, and each once although files overlap. */
async function attribute(
  lines: readonly ForeignLine[],
  names: ReadonlyMap<string, string>,
  signal?: AbortSignal,
) {
  const found: { written: Written[]; nameless: number } = { written: [], nameless: 0 };
  const latest = new Map<string, ForeignLine>();
  await eachInSlices(signal, await sortedInSlices(signal, lines, byTime), (line) => {
    const node = writerOf(line, names);
    const before = latest.get(node ?? '');
    if (node === null) found.nameless++;
    else if (before?.at !== line.at || before.file === line.file) {
      latest.set(node, line);
      found.written.push({ at: line.at, record: line.record, node });
    }
  });
  return found;
}

async function momentsOf(
  lines: readonly Written[],
  names: ReadonlyMap<string, string>,
  signal?: AbortSignal,
): Promise<readonly Moment[]> {
  const readers = new Map([...names.values()].map((node) => [node, new LogReader(node)]));
  /** The last sign of each node: a line of its own, or the end of a connection to it, since a quiet node writes nothing. */
  const signs = new Map<string, { readonly at: number; readonly isOwn: boolean }>();
  const disconnected = new Map<string, number>();
  const moments: Moment[] = [];
  await eachInSlices(signal, lines, ({ node, record, at }) => {
    signs.set(node, { at, isOwn: true });
    const read = readers.get(node)?.read(record, at);
    if (!read) return;
    const { what, ...moment } = withName(read, names);
    if (what.kind === 'disconnects' && signs.get(what.peer)?.isOwn) {
      signs.set(what.peer, { at, isOwn: false });
      disconnected.set(what.peer, at);
    }
    if (what.kind !== 'starts' || what.quietSince === null) moments.push({ ...moment, what });
    else
      moments.push({
        ...moment,
        what: { ...what, quietSince: Math.max(what.quietSince, disconnected.get(node) ?? 0) },
      });
  });
  for (const [node, { at }] of signs)
    moments.push({ at, node, what: { kind: 'unseen', why: 'log-ends' }, line: null });
  return moments.sort(byTime);
}
