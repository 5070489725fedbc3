import { extname } from 'node:path';
import { toText } from '@shared/bytes';
import { type ExportFormat, exportFormats, extensions } from '@shared/contract/key-formats';
import type { ConnectionSource, ExportRequest } from '@shared/contract/sources';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { errorOf, followJob } from '../clusters/follow-job';
import { withConnections } from '../clusters/with-connection';
import type { Invocation, Run } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { askYes, canAsk, engineFor } from '../frame/ask';
import { outputFile } from './files';
import { exportedPlace, type PrefixPlace } from './place';
import { type FileOptions, formatAmong, formatOptionsOf, readSource } from './sources';

const words = texts.keys;

export interface ExportOptions extends FileOptions {
  readonly output?: string;
  readonly revision?: string;
  readonly secrets?: ExportRequest['secrets'];
}

/** The first format that has the file's extension, or else our own. */
function formatOfName(path: string): ExportFormat {
  const extension = extname(path).slice(1).toLowerCase().replace('yml', 'yaml');
  return exportFormats.find((format) => extensions[format] === extension) ?? 'quorate';
}

export const exportKeys: Run<ExportOptions> = (invocation) => {
  const { args, options } = invocation;
  return exportTo(options.output ?? '-', exportedPlace(args[0] ?? '', options.revision), invocation);
};

/** Writes a prefix to a file, or for `-` to stdout. */
export async function exportTo(
  path: string,
  from: PrefixPlace,
  invocation: Invocation<ExportOptions>,
): Promise<number> {
  const { options, output } = invocation;
  const format = formatAmong(exportFormats, options) ?? formatOfName(path);
  const file = await outputFile(path, invocation);
  const { count, bytes, masked, revision, only } = await withConnections(
    invocation,
    async (engine, reach) => {
      const source = await readSource(engine, reach, from, invocation);
      const request = {
        ...(await decideSecrets(engine, source, invocation)),
        ...formatOptionsOf(options),
        format,
        target: { kind: 'path', path: file.path } as const,
      };
      return withEngine((holding) => runExport(holding, request, invocation));
    },
    engineFor(options.secrets === undefined),
  );
  await file.deliver?.();
  if (only) output.note(words.partial);
  if (file.deliver) output.note(words.exported(count, revision, null));
  else
    await output.result({ file: path, format, keys: count, bytes, masked, revision }, () =>
      words.exported(count, revision, path),
    );
  if (masked > 0) output.note(words.masked(masked));
  return FINE;
}

/** Without `--secrets`, looks for one. The export then has the revision that was searched. */
async function decideSecrets(
  engine: EngineClient,
  newest: ConnectionSource,
  invocation: Invocation<ExportOptions>,
): Promise<Pick<ExportRequest, 'source' | 'secrets'>> {
  const { options, output, signal } = invocation;
  if (options.secrets) return { source: newest, secrets: options.secrets };
  output.progress(words.lookingForSecrets);
  const { revision } = await engine.sources.count({ source: newest }, { signal });
  const source = { ...newest, revision };
  const key = await engine.sources.findSecret({ source }, { signal });
  if (!key) return { source, secrets: 'include' };
  if (!canAsk()) throw new CommandError('HAS_SECRETS', words.hasSecret(toText(key)), words.secretsNext);
  output.note(words.hasSecret(toText(key)));
  return { source: newest, secrets: (await askYes(words.askSecrets, invocation)) ? 'include' : 'mask' };
}

async function runExport(engine: EngineClient, request: ExportRequest, invocation: Invocation) {
  const { job } = await engine.sources.export(request);
  const ended = await followJob(engine, job, invocation);
  if (ended.kind === 'exportKeys' && ended.status.state === 'done') return ended.status.result;
  if (ended.status.state === 'failed') throw errorOf(ended.status.trouble);
  throw new CommandError('CANCELLED', words.exportCancelled);
}
