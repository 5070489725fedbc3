import { ref, type Ref, watch } from 'vue';
import { preferences } from '../../../settings/preferences';

/** An option of the tree that is on or off. */
export interface Switch {
  readonly isOn: Readonly<Ref<boolean>>;
  toggle(): void;
}

/** A switch that is saved in the preferences. */
export function storedSwitch(name: string, atFirst: boolean): Switch {
  const isOn = ref((preferences.get(name) ?? String(atFirst)) === 'true');
  watch(isOn, (now) => preferences.set(name, String(now)));
  return { isOn, toggle: () => (isOn.value = !isOn.value) };
}
