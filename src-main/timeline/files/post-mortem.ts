import type { Moment } from '@shared/contract/moments';
import type { LogLine } from '@shared/contract/timeline';
import { Failure } from '../../base/failure';
import { eachInSlices, sortedInSlices } from '../../base/scheduling/slices';
import { type FirstLeader, firstLeaderIn } from '../../raft/first-leader';
import { LogReader, withName } from '../../raft/log-reader';
import { estimateClocks } from './clocks';
import { type ForeignLine, ForeignLogs, writerOf } from './foreign-logs';
import { eachLogLine } from './log-text';
import { type Content, lineOf } from './recording-file';
import { survey } from './survey';
import type { UploadedFile } from './upload';
import { inCausalOrder } from './whole-seconds';

/** A line, and the node that wrote it. */
interface Written extends Pick<ForeignLine, 'at' | 'record' | 'isRounded'> {
  readonly node: string;
}

const byTime = (one: { readonly at: number }, other: { readonly at: number }) => one.at - other.at;

/**
 * Makes a recording of the logs of a cluster elsewhere (etcd 3.3 to 3.7), in several files or in one, and corrects clocks that
 * differ. Works in slices. Throws IMPORT_REFUSED, NOT_TEXT, and as `signal` does.
 */
export async function postMortem(files: readonly UploadedFile[], signal?: AbortSignal): Promise<Content> {
  const logs = new ForeignLogs(await survey(files, signal));
  for (const [index, file] of files.entries())
    await eachLogLine(file, signal, (text) => logs.take(index, file.name, text));
  const refusal = (why: 'no-json' | 'no-raft') =>
    new Failure('IMPORT_REFUSED', { why: logs.cut > 0 ? 'cut' : why });
  if (logs.lines.length === 0) throw refusal('no-json');
  const names = logs.names();
  const nodes = [...new Set(names.values())].sort();
  const { written, nameless } = await attribute(logs.lines, names, signal);
  const hasWholeSeconds = written.some(({ isRounded }) => isRounded);
  const uncorrected = await momentsOf(written, names, null, signal);
  const clocks = await estimateClocks(nodes, uncorrected, hasWholeSeconds, signal);
  const shifts = new Map(
    clocks.map(({ node, ahead, isCorrected }) => [node, isCorrected ? (ahead ?? 0) : 0]),
  );
  const shifted = written.map((line) => ({
    ...line,
    at: Math.max(0, line.at - (shifts.get(line.node) ?? 0)),
  }));
  const sorted = await sortedInSlices(signal, shifted, byTime);
  const corrected = hasWholeSeconds ? await inCausalOrder(sorted, signal) : sorted;
  const moments = await momentsOf(corrected, names, firstLeaderIn(uncorrected), signal);
  if (moments.every(({ line }) => line === null)) throw refusal('no-raft');
  const lines: LogLine[] = [];
  await eachInSlices(signal, corrected, ({ record, node, at }) => lines.push(lineOf(record, node, at)));
  const origin = {
    kind: 'logs',
    clocks,
    skipped: logs.unread + nameless,
    cut: logs.cut,
    hasWholeSeconds,
    clusters: logs.clusterIds.size,
  } as const;
  const head = {
    recording: nodes.join(', ').slice(0, 200),
    origin,
    from: lines[0]?.at ?? 0,
    to: Math.max(lines.at(-1)?.at ?? 0, moments.at(-1)?.at ?? 0),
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
      found.written.push({ at: line.at, record: line.record, isRounded: line.isRounded, node });
    }
  });
  return found;
}

async function momentsOf(
  lines: readonly Written[],
  names: ReadonlyMap<string, string>,
  first: FirstLeader | null,
  signal?: AbortSignal,
): Promise<readonly Moment[]> {
  const roleOf = (node: string) => first && (first.node === node ? 'leader' : 'follower');
  const readers = new Map([...names.values()].map((node) => [node, new LogReader(node, roleOf(node))]));
  /** The last sign of each node: a line of its own, or the end of a connection to it, since a quiet node writes nothing. */
  const signs = new Map<string, { readonly at: number; readonly isOwn: boolean }>();
  const disconnected = new Map<string, number>();
  const moments: Moment[] = [];
  await eachInSlices(signal, lines, ({ node, record, at, isRounded }) => {
    // A line in whole seconds stands for all of its second.
    signs.set(node, { at: isRounded ? at - (at % 1e6) + 999_999 : at, isOwn: true });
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
