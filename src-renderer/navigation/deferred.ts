import { type Component, defineComponent, h, shallowRef, watch } from 'vue';

/** How long the first view has the page to itself. Milliseconds. */
const PRELOAD_AFTER_MS = 1000;

const loaders: (() => Promise<void>)[] = [];

/**
 * A component that the first paint does not wait for. It loads when it is mounted and `isNeeded`, or soon after the start.
 * From then on it renders at once, also without the engine, so that a command can open it and focus a part of it.
 */
export function deferred(
  load: () => Promise<{ default: Component }>,
  isNeeded: () => boolean = () => true,
): Component {
  const loaded = shallowRef<Component | null>(null);
  const loader = async () => void (loaded.value = (await load()).default);
  loaders.push(loader);
  return defineComponent({
    inheritAttrs: false,
    setup(_, { attrs }) {
      // Vue reports the failure of a watcher's promise to the error boundary.
      watch(
        () => !loaded.value && isNeeded(),
        (isDue) => (isDue ? loader() : undefined),
        { immediate: true },
      );
      return () => loaded.value && h(loaded.value, attrs);
    },
  });
}

/** Loads the deferred components in turn, so that input is answered in between. One that fails says so when it is needed. */
export async function preloadDeferred(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, PRELOAD_AFTER_MS));
  for (const loader of loaders) await loader().catch(() => undefined);
}
