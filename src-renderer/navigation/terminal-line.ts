/**
 * Bytes of a line that no terminal cuts. While a shell starts or is busy, and always in `sh`, the system collects the line and drops
 * what exceeds 1,024 bytes (macOS) or 4,095 (Linux). A command then loses its closing quote, and the next one has its key as code.
 */
export const MAX_LINE_BYTES = 800;

/** Whether a line is short enough to reach any shell whole. */
export function fitsLine(line: string): boolean {
  return new TextEncoder().encode(line).length <= MAX_LINE_BYTES;
}
