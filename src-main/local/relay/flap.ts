import type { Flap } from './protocol';

/** Where a flapping link is at a moment of a clock that never goes back. All links with the same times flap together. */
export function flapAt(
  { upMs, downMs }: Flap,
  now: number,
): { readonly isDown: boolean; readonly left: number } {
  const at = now % (upMs + downMs);
  return at < upMs ? { isDown: false, left: upMs - at } : { isDown: true, left: upMs + downMs - at };
}
