import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyForm } from '@shared/contract/etcdctl';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { copyText } from '../../../ui/clipboard';
import { showToast } from '../../../ui/overlays/toast';

/** Copies a key with its stored value in one of the forms, and says what a command needs to run. */
export async function copyKeyAs(form: KeyForm, connection: ConnectionRef, key: Uint8Array): Promise<void> {
  const { current } = await engine.keys.get({ connection, key, revision: null });
  if (!current) {
    showToast({ tone: 'warn', title: t('keys.key.isGone') });
    return;
  }
  const { text, needs } = await engine.etcdctl.keyAs({ form, connection, of: current });
  const title = t('contents.copyAs.done', { form: t(`contents.copyAs.form.${form}`) });
  if (await copyText(text))
    showToast({ tone: 'ok', title, ...(needs && { text: t(`contents.copyAs.${needs}`) }) });
  else showToast({ tone: 'warn', title: t('ui.copyFailed') });
}
