import * as v from 'valibot';
import { shallowRef, watch, type ShallowRef } from 'vue';

/**
 * A part of the user's place that survives a reload but does not belong in the URL, such as the open folders. Each window
 * has its own, and it ends with the window. Replace the value to store it. `initial` stands in for one that is missing
 * or does not match `schema`.
 */
export function keptOverReload<T>(
  name: string,
  schema: v.GenericSchema<unknown, T>,
  initial: T,
): ShallowRef<T> {
  const key = `quorate.kept.${name}`;
  const stored = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), sessionStorage.getItem(key));
  const kept: ShallowRef<T> = shallowRef(stored.success ? stored.output : initial);
  watch(kept, (value) => {
    try {
      sessionStorage.setItem(key, JSON.stringify(value));
    } catch {
      // The storage is full. A reload then starts from `initial`, not from an older place.
      sessionStorage.removeItem(key);
    }
  });
  return kept;
}
