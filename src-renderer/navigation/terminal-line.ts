/**
 * The longest line that is safe to type into a terminal. While a shell starts or is busy, and always in `sh`, the
 * system buffers the line and drops everything past 1,024 bytes (macOS) or 4,095 (Linux). A command that is cut loses
 * its closing quote, and the shell would then run the next command's key as code.
 */
export const MAX_LINE_BYTES = 800;

/** Whether a line is short enough to reach any shell whole. */
export function fitsLine(line: string): boolean {
  return new TextEncoder().encode(line).length <= MAX_LINE_BYTES;
}
