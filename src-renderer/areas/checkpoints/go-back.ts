import { BEFORE_RESET } from '@shared/contract/checkpoints';
import type { Cluster } from '@shared/contract/local';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import { showToast } from '../../ui/overlays/toast';
import { announceFailure } from '../../words/announce';
import { resetWords } from '../../words/checkpoints';

/** Resets a cluster, and says how it went in a toast, since the dialog may be closed by then. Returns whether it did. */
export async function goBack(cluster: Pick<Cluster, 'id' | 'name'>, name: string): Promise<boolean> {
  try {
    const reset = await engine.checkpoints.reset({ cluster: cluster.id, name });
    const undo = { label: t('checkpoints.undo'), run: () => void goBack(cluster, BEFORE_RESET) };
    showToast({
      tone: reset.isRaised ? 'ok' : 'warn',
      title: t('checkpoints.done', { cluster: cluster.name, name }),
      text: inTurn(resetWords(reset)),
      action: reset.canUndo ? undo : undefined,
    });
    return true;
  } catch (error) {
    announceFailure(error);
    return false;
  }
}
