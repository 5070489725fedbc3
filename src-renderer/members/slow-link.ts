/** Whether the round trip is long enough to tell the user about it. */
export function isSlowLink({ roundTripMs }: { readonly roundTripMs: number | null }): boolean {
  return (roundTripMs ?? 0) >= 400;
}
