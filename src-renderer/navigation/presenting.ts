import { KEY_ITEM } from '@shared/session-key';
import * as v from 'valibot';
import { readonly, ref, watch } from 'vue';
import { keptOverReload } from './kept';
import { openArea, shownArea } from './shown-area';

/** Whether the window was opened by the audience URL. It then only presents; the engine refuses all else. */
export const isAudience = sessionStorage.getItem(KEY_ITEM) !== null;

const presenting = isAudience ? ref(true) : keptOverReload('presenting', v.boolean(), false);
watch(shownArea, (area) => {
  if (area !== 'members') stopPresenting();
});

/** Whether the cluster fills the window in large type, for an audience. */
export const isPresenting = readonly(presenting);

/** Whether a drill is being presented. Buttons that would interfere with it are hidden. */
export const isScripted = ref(false);

/** Also takes the whole screen, where the browser allows that. */
export function startPresenting(): void {
  openArea('members');
  presenting.value = true;
  document.documentElement.requestFullscreen().catch(() => undefined);
}

export function stopPresenting(): void {
  presenting.value = false;
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
}
