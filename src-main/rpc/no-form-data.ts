/**
 * Stands for the global `FormData` in the engine's build. oRPC tests every message with `instanceof FormData`, and the
 * first look at Node's own class loads all of fetch, which costs as much as Node's start. The contract carries no forms.
 */
export function FormData(): never {
  throw new TypeError('FormData');
}
