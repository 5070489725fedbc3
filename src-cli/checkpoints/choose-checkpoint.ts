import type { Cluster } from '@shared/contract/local';
import type { EngineClient } from '../../src-main/control/client';
import { t } from '../../src-renderer/i18n/text';
import { named, namesOf } from '../clusters/choose-cluster';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

/** The name of a cluster's checkpoint, as it was saved. Names the others when there is no such one. */
export async function chooseCheckpoint(engine: EngineClient, { id }: Cluster, name: string): Promise<string> {
  const all = await engine.checkpoints.list({ cluster: id });
  const found = named(all, name.normalize());
  if (found) return found.name;
  const next = all.length > 0 ? texts.checkpoints.choices(namesOf(all)) : texts.checkpoints.saveOne;
  throw new CommandError('CHECKPOINT_NOT_FOUND', t('failures.CHECKPOINT_NOT_FOUND.what', { name }), next);
}
