import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { MAX_UNASKED, type Obstacle } from '@shared/contract/values';
import { MASK } from '@shared/values/secrets';
import { computed, ref, shallowRef, watch } from 'vue';
import { useFrameLater } from '../../../rpc/batch';
import { engine } from '../../../rpc/engine';
import { AUTOMATIC, type Route, useDecoded } from '../../../values/decoded';
import { maskedText } from '../../../values/masked';
import { autoMode, showValue, type ValueMode, type ValueText } from '../../../values/value-mode';
import { type Draft, routeOf, shownOf } from '../drafts/drafts';

const NOTHING = new Uint8Array(0);

export type ValueView = ReturnType<typeof useValueView>;

/** How the value of an open key is shown: by which steps, in which mode, masked or not. An unsaved edit keeps its own. */
export function useValueView(
  connection: ConnectionRef,
  stored: () => KeyValue | null,
  draft: () => Draft | null = () => null,
) {
  const started = draft();
  const route = shallowRef<Route>(started?.decoded ? routeOf(started) : AUTOMATIC);
  const decoded = useDecoded(connection, stored, () => route.value);
  const { now } = decoded;
  const content = computed(() => now.value?.content ?? NOTHING);
  const steps = computed(() => (draft() ? draft()?.decoded?.steps : now.value?.steps) ?? []);

  /** The mode the user chose for this key; null means the one that suits the value. */
  const chosenMode = ref<ValueMode | null>(null);
  watch(
    () => now.value?.steps.join(),
    () => {
      if (route.value === AUTOMATIC) chosenMode.value = null;
    },
  );
  const mode = computed(
    () => draft()?.mode ?? now.value?.language ?? chosenMode.value ?? autoMode(content.value, stored()?.key),
  );

  const isRevealed = ref(false);
  // An edit that grows past the limit stays on the screen after its save.
  watch(draft, (edit) => {
    const isLarge = edit?.decoded !== undefined && (edit.bytes?.length ?? 0) > MAX_UNASKED;
    if (isLarge && !route.value.anySize) route.value = { ...route.value, anySize: true };
  });
  const masked = computed(() => {
    if (draft()) return draft()?.isHidden ? MASK : null;
    return now.value && maskedText(now.value, mode.value);
  });
  const isMasked = computed(() => masked.value !== null && !isRevealed.value);
  const shown = computed<ValueText>(() => {
    if (isMasked.value) return { text: masked.value ?? '', as: 'exact' };
    const edit = draft();
    return edit ? shownOf(edit) : showValue(content.value, mode.value);
  });

  /** The last verdict holds for the next value of the same steps until its own arrives: a save checks again. */
  const verdict = shallowRef<{ readonly steps: string; readonly obstacle: Obstacle | null } | null>(null);
  // Asked after the value is drawn: the question carries all its bytes.
  watch(
    useFrameLater(() => now.value),
    async (decoding, _, onCleanup) => {
      if (!decoding?.steps.length) return;
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      const asked = { connection, key: decoding.of.key, value: decoding.of.value, steps: decoding.steps };
      try {
        const found = await engine.values.obstacle(asked, { signal: abort.signal });
        verdict.value = { steps: asked.steps.join(), obstacle: found };
      } catch (error) {
        if (!abort.signal.aborted) decoded.error.value = error;
      }
    },
  );
  const obstacle = computed<Obstacle | 'unknown' | null>(() => {
    if (steps.value.length === 0) return null;
    return verdict.value?.steps === steps.value.join() ? verdict.value.obstacle : 'unknown';
  });
  const isLocked = computed(() => {
    if (draft()) return isMasked.value;
    if (isMasked.value || obstacle.value === 'unknown') return true;
    return obstacle.value !== null && obstacle.value.why !== 'recompressed';
  });

  return {
    ...decoded,
    steps,
    mode,
    chosenMode,
    shown,
    obstacle,
    /** Whether no edit can start from what is shown. */
    isLocked,
    isMasked,
    hasSecrets: computed(() => masked.value !== null),
    isAutomatic: computed(() => route.value === AUTOMATIC),
    toggleSecrets: () => (isRevealed.value = !isRevealed.value),
    showAnyway: (): void => {
      route.value = { ...route.value, anySize: true };
      chosenMode.value = null;
    },
    showBy: (next: Route, inMode: ValueMode | null = null): void => {
      route.value = next === AUTOMATIC ? next : { ...route.value, ...next };
      chosenMode.value = inMode;
    },
  };
}
