import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import { type BuildOrder, type ClusterFileRef, MAX_CLUSTER_FILE_MIB } from '@shared/contract/cluster-files';
import type { FileSource } from '@shared/contract/sources';
import { clusterFilePath } from '../base/files/cluster-file-path';
import { withFileFailures } from '../base/files/file-failure';
import { readBytes } from '../base/files/regular-file';
import { textOfFile } from '../base/files/text-file';
import type { Sources } from '../sources/sources';
import { type Blueprint, blueprintOf, type CheckTuning, type Import, type KeyValue } from './blueprint';
import type { Parsed, Report } from './parse';

export interface ReadNeeds {
  readonly sources: Pick<Sources, 'recognise'>;
  readonly checkTuning: CheckTuning;
}

/** Keys to write: those of the cluster file itself, or of a file whose keys get a prefix. */
export type Seed =
  { readonly values: readonly KeyValue[] } | { readonly source: FileSource; readonly prefix: Uint8Array };

export interface ClusterFile {
  readonly blueprint: Blueprint;
  readonly seeds: readonly Seed[];
  /** Changes with the meaning of the file and the content of its imports, but not with comments. */
  readonly digest: string;
}

/** `file` is null when there are problems. */
interface FileReading {
  readonly path: string;
  readonly file: ClusterFile | null;
  readonly problems: YamlProblem[];
}

const NO_FILE: Parsed = { written: {}, problems: [], report: () => undefined };

/**
 * Reads a cluster file and finds its imports. No file (null) gives the defaults. With `env`, a password's variable that is not
 * set is a problem. Throws for a file that cannot be read, or is no text.
 */
export async function readClusterFile(
  ref: ClusterFileRef | null,
  { sources, checkTuning }: ReadNeeds,
  env?: BuildOrder['env'],
): Promise<FileReading> {
  const place = ref ? clusterFilePath(ref.path) : '';
  const path = ref?.uploadedAs ?? place;
  const { written, problems, report } = ref ? await parse(place, path) : NO_FILE;
  if (!written) return { path, file: null, problems: byLine(problems) };

  const blueprint = blueprintOf(written, path, checkTuning, report);
  for (const { name, password } of blueprint.users)
    if (env && typeof password === 'object' && !env[password.env])
      report('no-variable', ['users', name, 'password'], password.env);
  const seeds: Seed[] = [];
  for (const part of blueprint.keys) {
    if ('values' in part) seeds.push(part);
    else if (ref?.uploadedAs !== undefined) report('no-folder', part.at, part.file);
    else seeds.push(...(await seedOf(part, dirname(place), sources, report)));
  }
  const file = problems.length > 0 ? null : { blueprint, seeds, digest: await digestOf(written, seeds) };
  return { path, file, problems: byLine(problems) };
}

function byLine(problems: readonly YamlProblem[]): YamlProblem[] {
  return problems.toSorted((a, b) => a.line - b.line);
}

/** Loads the YAML parser at the first call. */
async function parse(path: string, name: string): Promise<Parsed> {
  const maxBytes = MAX_CLUSTER_FILE_MIB * 2 ** 20;
  const stats = await withFileFailures(name, 'read', () =>
    Promise.resolve(statSync(path, { throwIfNoEntry: false })),
  );
  if (!stats?.isFile()) return refusal('absent');
  if (stats.size > maxBytes) return refusal('too-large', String(MAX_CLUSTER_FILE_MIB));
  const bytes = await withFileFailures(name, 'read', () => readBytes(path, maxBytes));
  return (await import('./parse')).parseClusterFile(textOfFile(bytes, name));
}

/** For a problem of the whole file. */
function refusal(kind: YamlProblem['kind'], detail = ''): Parsed {
  return { ...NO_FILE, written: null, problems: [{ kind, field: '', detail, from: 0, to: 0, line: 1 }] };
}

async function seedOf(
  part: Import,
  folder: string,
  sources: ReadNeeds['sources'],
  report: Report,
): Promise<Seed[]> {
  const path = resolve(folder, part.file);
  const file = { path, name: path };
  const isThere = (await stat(path).catch(() => null))?.isFile();
  const format = isThere ? (part.format ?? (await sources.recognise(file)).format) : null;
  if (format === null) {
    report(isThere ? 'no-format' : 'no-file', part.at, path);
    return [];
  }
  const source = { kind: 'file', file, format, options: part.options, prefix: new Uint8Array() } as const;
  return [{ source, prefix: Buffer.from(part.prefix) }];
}

async function digestOf(written: object, seeds: readonly Seed[]): Promise<string> {
  const hash = createHash('sha256');
  hash.update(
    JSON.stringify(written, (_, value: unknown) =>
      value instanceof Map ? Array.from<unknown>(value) : value,
    ),
  );
  for (const { path } of seeds.flatMap((seed) => ('source' in seed ? seed.source.file : [])))
    await withFileFailures(path, 'read', async () => {
      const pieces: AsyncIterable<Buffer> = createReadStream(path);
      for await (const piece of pieces) hash.update(piece);
    });
  return hash.digest('hex');
}
