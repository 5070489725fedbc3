import { isRunning } from '@shared/local/running';
import { withEngine } from '../../src-main/control/client';
import { t } from '../../src-renderer/i18n/text';
import { resetWords } from '../../src-renderer/words/checkpoints';
import { type ClusterOptions, findCluster } from '../clusters/choose-cluster';
import { settle } from '../clusters/settle';
import { hasQuorum, summaryOf } from '../clusters/summary';
import type { Run } from '../frame/action';
import { FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { chooseCheckpoint } from './choose-checkpoint';

const words = texts.checkpoints;

export const reset: Run<ClusterOptions> = (invocation) =>
  withEngine(async (engine) => {
    const { args, output, signal } = invocation;
    const found = await findCluster(engine, invocation);
    const name = await chooseCheckpoint(engine, found, args[0] ?? '');
    output.progress(words.resetting(found.name, name));
    signal.addEventListener('abort', () => output.note(words.goesOn));
    // Nodes that this command starts must outlast it, as those of `up` do.
    if (!isRunning(found)) await engine.local.setKeepRunning({ cluster: found.id, keep: true });
    const done = await engine.checkpoints.reset({ cluster: found.id, name }, { signal });
    const { cluster, report } = await settle(engine, found.name, invocation);
    await output.result({ ...summaryOf(cluster.name, cluster, report), checkpoint: name, ...done }, () =>
      [t('checkpoints.done', { cluster: cluster.name, name }), ...resetWords(done)].join('\n'),
    );
    return hasQuorum(report.health) ? FINE : FINDING;
  });
