import { type Component, inject, type InjectionKey, provide, shallowRef } from 'vue';

/** Shows a dialog until it closes itself. Besides `props`, it gets `v-model:open` and the `connection`. */
export type OpenDialog = (dialog: Component, props: object) => void;

const openKey: InjectionKey<OpenDialog> = Symbol('open a dialog');

/** The dialog that the calling component must show, which all components below it can open. */
export function provideDialogs() {
  const asked = shallowRef<{ readonly dialog: Component; readonly props: object } | null>(null);
  const open: OpenDialog = (dialog, props) => (asked.value = { dialog, props });
  provide(openKey, open);
  return { asked, open };
}

export function useOpenDialog(): OpenDialog {
  return inject(openKey, () => undefined);
}
