import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';

/**
 * Keeps unsaved form input for each `name` (the connection it is about) while the form is hidden, so that
 * leaving an area or a dialog loses nothing. `fresh` creates an empty form.
 */
export function defineKeptForm<T extends object>(id: string, fresh: () => T) {
  return defineStore(`form.${id}`, () => {
    const forms = shallowReactive(new Map<string, T>());

    function of(name: string): T {
      const known = forms.get(name) ?? shallowReactive(fresh());
      forms.set(name, known);
      return known;
    }
    /** All forms with their names, in the order in which they were first shown. */
    function all(): readonly (readonly [string, T])[] {
      return [...forms];
    }
    function clear(name: string): void {
      Object.assign(of(name), fresh());
    }
    /** Call it when a form is sent. The function that it returns clears the form, unless the user has typed in it since. */
    function clearLater(name: string): () => void {
      const sent: readonly unknown[] = Object.values(of(name));
      return () => {
        if (Object.values(of(name)).every((value, at) => value === sent[at])) clear(name);
      };
    }
    /** Whether one of the forms, for any name, is like that. */
    function some(isSo: (form: T) => boolean): boolean {
      return [...forms.values()].some(isSo);
    }
    return { of, all, clear, clearLater, some };
  });
}
