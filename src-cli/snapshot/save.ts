import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { formatBytes } from '../../src-renderer/words/format';
import type { ConnectionOptions } from '../clusters/connection-options';
import { errorOf, followJob } from '../clusters/follow-job';
import { withConnection } from '../clusters/with-connection';
import type { Run } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.snapshot;

interface SaveOptions extends ConnectionOptions {
  readonly force?: boolean;
}

export const saveSnapshot: Run<SaveOptions> = async (invocation) => {
  const { args, options, output } = invocation;
  const existing = options.force ? 'replace' : 'keep';
  const path = await writablePath(args[1] ?? '', existing);
  return withConnection(invocation, async (engine, connection, { name, namespace }) => {
    const { job } = await engine.backups.save({ connection, target: { kind: 'path', path, existing } });
    const ended = await followJob(engine, job, invocation);
    if (ended.status.state === 'failed') throw errorOf(ended.status.trouble);
    if (ended.kind !== 'backUp' || ended.status.state !== 'done')
      throw new CommandError('CANCELLED', words.cancelled);
    const { bytes, sha256, endpoint, state } = ended.status.result;
    const isCurrent = state === 'current';
    await output.result({ file: path, bytes, sha256, endpoint, isCurrent }, () =>
      words.saved(name, path, formatBytes(bytes)),
    );
    if (namespace !== '') output.note(words.namespace(namespace));
    if (!isCurrent) output.note(words.unconfirmed);
    return FINE;
  });
};

/** The absolute path. The usual mistakes are refused before an engine starts or a password is asked for. */
async function writablePath(given: string, existing: 'keep' | 'replace'): Promise<string> {
  const path = resolve(given);
  const [file, folder] = await Promise.all([path, dirname(path)].map((each) => stat(each).catch(() => null)));
  if (file?.isDirectory()) throw new CommandError('USAGE', texts.keys.isFolder(given), words.noPipeNext);
  if (given === '-' || file?.isFile() === false)
    throw new CommandError('USAGE', words.noPipe, words.noPipeNext);
  if (file && existing === 'keep')
    throw new CommandError('FILE_EXISTS', words.exists(given), words.existsNext);
  const missing = /[/\\]$/.test(given) ? given : !folder?.isDirectory() && dirname(given);
  if (missing) throw new CommandError('NO_FILE', words.noFolder(missing), words.noFolderNext);
  return path;
}
