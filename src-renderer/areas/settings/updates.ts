import type { UpdateCheck } from '@shared/contract/app';
import { shallowRef } from 'vue';
import { registerCommands } from '../../actions/commands';
import { t } from '../../i18n/text';
import { openArea } from '../../navigation/shown-area';
import { engine } from '../../rpc/engine';

/** The latest check; null until the user asks for one. */
export const updateCheck = shallowRef<
  UpdateCheck | { readonly kind: 'checking' } | { readonly kind: 'failed'; readonly error: unknown } | null
>(null);

/** Never rejects. */
export async function checkForUpdates(): Promise<void> {
  if (updateCheck.value?.kind === 'checking') return;
  updateCheck.value = { kind: 'checking' };
  try {
    updateCheck.value = await engine.app.checkForUpdates();
  } catch (error) {
    updateCheck.value = { kind: 'failed', error };
  }
}

/** Adds "Check for updates" to the palette. The settings show the result. */
export function registerUpdateCommand(): void {
  const run = () => {
    openArea('settings');
    void checkForUpdates();
  };
  registerCommands(() => [
    { id: 'settings.updates', title: t('settings.updates.check'), group: t('settings.title'), run },
  ]);
}
