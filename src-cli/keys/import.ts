import { configFormats } from '@shared/contract/key-formats';
import type { FileSource } from '@shared/contract/sources';
import type { EngineClient } from '../../src-main/control/client';
import type { Invocation, Run } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { inputFile } from './files';
import { type PrefixPlace, prefixPlace } from './place';
import { alignedFile, connectionSource, fileSource, SLASH } from './sources';
import { writeKeys, type WriteOptions } from './write';

const words = texts.keys;

export const importKeys: Run<WriteOptions & { readonly prefix?: string }> = (invocation) => {
  const { args, options } = invocation;
  return importFrom(
    args[0] ?? '',
    options.prefix === undefined ? null : prefixPlace(options.prefix),
    invocation,
  );
};

/** Writes the keys of a file under a prefix. Without one, they keep their names. */
export async function importFrom(
  path: string,
  to: PrefixPlace | null,
  invocation: Invocation<WriteOptions>,
): Promise<number> {
  const file = await inputFile(path, invocation);
  return writeKeys(invocation, async (engine, reach) => {
    const source = to
      ? await alignedFile(engine, file, to.prefix, invocation)
      : await inPlace(engine, await fileSource(engine, file, invocation), invocation);
    const place = to ?? { kind: 'prefix', cluster: null, prefix: source.prefix };
    const { source: target, name } = await connectionSource(reach, place);
    return { request: { kind: 'import', source, target, remove: invocation.options.prune ?? false }, name };
  });
}

/** A file whose keys keep their names. Refuses one that has only the names below a prefix, and `--prune` without a known prefix. */
async function inPlace(
  engine: EngineClient,
  source: FileSource,
  invocation: Invocation<WriteOptions>,
): Promise<FileSource> {
  const { name } = source.file;
  const { from, prune } = invocation.options;
  const isConfig = configFormats.includes(source.format);
  if (from !== undefined || (!isConfig && !prune)) return source;
  const { prefix, common } = await engine.sources.inspect({ source }, { signal: invocation.signal });
  if (isConfig && common[0] !== SLASH)
    throw new CommandError('USAGE', words.relative(name), words.prefixNext);
  if (!prune) return source;
  if (!prefix) throw new CommandError('USAGE', words.pruneWhere(name), words.prefixNext);
  return { ...source, prefix };
}
