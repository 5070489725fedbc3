import { bytesEqual } from '@shared/bytes';
import type { PlanRequest } from '@shared/contract/changes';
import type { Run } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { type ExportOptions, exportTo } from './export';
import { importFrom } from './import';
import { readPlace } from './place';
import { connectionSource, readSource } from './sources';
import { writeKeys, type WriteOptions } from './write';

const words = texts.keys;

/** A copy to a file is an export, and a copy from one is an import. */
export const copy: Run<WriteOptions & ExportOptions> = (invocation) => {
  const { args, options } = invocation;
  const [from, to] = [readPlace(args[0] ?? ''), readPlace(args[1] ?? '')];
  if (to.kind === 'file') {
    if (from.kind === 'file') throw new CommandError('USAGE', words.twoFiles, words.twoFilesNext);
    if (options.dryRun) throw new CommandError('USAGE', words.notForFile('--dry-run'));
    return exportTo(to.path, from, invocation);
  }
  if (to.revision) throw new CommandError('USAGE', words.pastTarget, words.pastTargetNext);
  if (from.kind === 'file') return importFrom(from.path, to, invocation);
  return writeKeys(invocation, async (engine, reach) => {
    const source = await readSource(engine, reach, from, invocation);
    const { source: target, name } = await connectionSource(reach, to);
    const remove = options.prune ?? false;
    // A folder that is put back gets its leases back, too.
    const kind = from.revision && bytesEqual(from.prefix, to.prefix) ? 'restore' : 'compare';
    // The engine's copy removes nothing, and leaves out a target inside its source, which an earlier revision may well be.
    const request: PlanRequest =
      remove || from.revision
        ? { kind, source, target, remove }
        : { kind: 'copy', source, target, collisions: 'overwrite', keepLeases: false };
    return { request, name };
  });
};
