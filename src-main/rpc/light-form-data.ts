/**
 * The build puts this in place of the global `FormData`. oRPC tests each message against that class, and the first look at
 * the global makes Node load its whole HTTP client, which takes as long as starting Node.
 */
export function LightFormData(): FormData {
  return new globalThis.FormData();
}

Object.defineProperty(LightFormData, Symbol.hasInstance, {
  value: (value: unknown) => Object.prototype.toString.call(value) === '[object FormData]',
});
