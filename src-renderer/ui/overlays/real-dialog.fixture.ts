/** Stubs with which the real dialog is rendered in place, where a test's wrapper finds it. */
export const dialogInPlace = { DialogPortal: { template: '<slot />' } };

/** Whether a field takes no input because its dialog is locked. */
export function isLocked({ element }: { readonly element: Element }): boolean {
  return element.closest('fieldset[disabled]') !== null;
}
