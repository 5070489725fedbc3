import { compactionPoint, keptByDefault } from '@shared/etcd/compaction';
import { freedText, lossText } from '../../src-renderer/areas/storage/words';
import { t } from '../../src-renderer/i18n/text';
import type { Run } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { maintain, type MaintenanceOptions } from './maintenance';

const words = texts.storage;

interface Options extends MaintenanceOptions {
  readonly keep?: bigint;
  readonly revision?: bigint;
}

/** `quorate compact`. */
export const compact: Run<Options> = (invocation) =>
  maintain(invocation, async (engine, connection, { name, namespace }) => {
    const { options, signal } = invocation;
    const { from, ...told } = await engine.storage.revisions({ connection }, { signal });
    const history = { oldest: BigInt(told.oldest), newest: BigInt(told.newest) };
    const { revision } = options;
    if (revision !== undefined && revision > history.newest)
      throw new CommandError('REVISION_FUTURE', words.future(revision, history.newest));
    const kept =
      revision === undefined ? (options.keep ?? keptByDefault(history)) : history.newest - revision;
    const point = compactionPoint(history, kept);
    const data = { ...told, revision: point };
    if (point === null) return { data, lines: [t('storage.compact.nothing')], work: null };
    // A compaction needs no estimate.
    const gains = await engine.storage.gains({ connection }, { signal }).catch(() => null);
    return {
      data,
      lines: [
        lossText(history.oldest, point),
        t('storage.compact.lostText'),
        ...(gains ? [freedText(gains, point)] : []),
        ...(namespace ? [t('storage.compact.namespace')] : []),
      ],
      work: {
        question: words.askToCompact(name),
        start: (confirmed) =>
          engine.storage.compact({ connection, revision: String(point), from }, confirmed),
      },
    };
  });
