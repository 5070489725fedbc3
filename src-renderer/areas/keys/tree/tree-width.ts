import { computed, type Ref, ref, watch } from 'vue';
import { preferences } from '../../../settings/preferences';
import { useWindowSize } from '../../../ui/scale';

/** Px: the initial width, and the smallest usable one. */
export const DEFAULT_WIDTH = 320;
const MIN_WIDTH = 220;
/** Px beside the tree: the rail, and the least that a value needs. */
const BESIDE = 72 + 340;
const STORED = 'quorate.keys.width';

function stored(): number {
  const px = Number.parseInt(preferences.get(STORED) ?? '', 10);
  return Number.isFinite(px) ? px : DEFAULT_WIDTH;
}

/**
 * The tree's width, saved in the preferences; the value beside it keeps half of the window, and more of a narrow
 * one. Follows the window until the effect scope ends.
 */
export function useTreeWidth(): { width: Ref<number>; min: number; max: Readonly<Ref<number>> } {
  const room = useWindowSize();
  const max = computed(() =>
    Math.max(MIN_WIDTH, Math.min(Math.floor(room.value.width / 2), room.value.width - BESIDE)),
  );
  const width = ref(stored());
  watch(width, (now) => preferences.set(STORED, String(now)));
  const clamped = computed({
    get: () => Math.min(max.value, Math.max(MIN_WIDTH, width.value)),
    set: (now) => (width.value = now),
  });
  return { width: clamped, min: MIN_WIDTH, max };
}
