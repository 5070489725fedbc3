import { inject, type InjectionKey, onScopeDispose, provide } from 'vue';

/** Returns true when it has handled the wish to close, so that the dialog stays open. */
type Handler = () => boolean;
const HANDLERS: InjectionKey<Set<Handler>> = Symbol('dialog close');

/** For a dialog: the function that offers the user's wish to close it to its parts. */
export function provideDialogClose(): Handler {
  const handlers = new Set<Handler>();
  provide(HANDLERS, handlers);
  return () => [...handlers].some((handle) => handle());
}

/** Lets `handle` go first when the user closes the dialog around this component with Escape, its cross or a click outside. */
export function beforeDialogCloses(handle: Handler): void {
  const handlers = inject(HANDLERS, null);
  handlers?.add(handle);
  onScopeDispose(() => handlers?.delete(handle));
}
