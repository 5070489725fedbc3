import { checkpointName } from '@shared/contract/checkpoints';
import type { Cluster } from '@shared/contract/local';
import * as v from 'valibot';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { t } from '../../src-renderer/i18n/text';
import { failureOf } from '../../src-renderer/rpc/failure';
import { formatBytes, formatDateTime } from '../../src-renderer/words/format';
import { type ClusterOptions, findCluster, refuseStopped } from '../clusters/choose-cluster';
import { tableLines } from '../clusters/table';
import type { Invocation, Run } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { problemOf } from '../frame/problem';
import { texts } from '../texts/index';
import { chooseCheckpoint } from './choose-checkpoint';

const words = texts.checkpoints;

interface Options extends ClusterOptions {
  readonly force?: boolean;
  readonly delete?: boolean;
}

type Step = (engine: EngineClient, cluster: Cluster, invocation: Invocation<Options>) => Promise<void>;

export const checkpoint: Run<Options> = (invocation) => {
  const { args, options } = invocation;
  if (options.delete && args.length === 0) throw new CommandError('USAGE', words.deleteWhich);
  const step = options.delete ? remove : args.length === 0 ? list : save;
  return withEngine(async (engine) => {
    await step(engine, await findCluster(engine, invocation), invocation);
    return FINE;
  });
};

const list: Step = async (engine, cluster, { output }) => {
  const checkpoints = await engine.checkpoints.list({ cluster: cluster.id });
  const titles = [t('checkpoints.name'), t('checkpoints.saved'), t('checkpoints.size')];
  const rows = checkpoints.map(({ name, savedAt, bytes }) => [
    name,
    formatDateTime(savedAt),
    formatBytes(bytes),
  ]);
  await output.result({ name: cluster.name, checkpoints }, () => tableLines(titles, rows).join('\n'));
  if (rows.length === 0 && !output.isJson) output.note(words.saveOne);
};

const save: Step = async (engine, cluster, { args: [name = ''], options, output, signal }) => {
  if (!v.is(checkpointName, name)) throw new CommandError('USAGE', t('checkpoints.badName'));
  refuseStopped(cluster);
  const saved = await engine.checkpoints
    .save({ cluster: cluster.id, name, existing: options.force ? 'replace' : 'keep' }, { signal })
    .catch((error: unknown) => {
      if (failureOf(error)?.code !== 'CHECKPOINT_EXISTS') throw error;
      throw new CommandError('CHECKPOINT_EXISTS', problemOf(error).message, words.replaceIt);
    });
  await output.result({ name: cluster.name, checkpoint: saved }, () =>
    words.saved(cluster.name, saved.name, formatBytes(saved.bytes)),
  );
};

const remove: Step = async (engine, cluster, { args: [typed = ''], output }) => {
  const name = await chooseCheckpoint(engine, cluster, typed);
  await engine.checkpoints.remove({ cluster: cluster.id, name });
  await output.result({ name: cluster.name, deleted: name }, () => words.deleted(cluster.name, name));
};
