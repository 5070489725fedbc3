/** An escaped backslash is matched too, so that the text `\x0a` is not taken for a line break. */
const BREAK = /\\\\|(?:\\x0d)?\\x0a/g;

/** The result of `toText` for a row, with ↵ for each line break. Only for showing: `fromText` does not read it back. */
export function withBreakSigns(escaped: string): string {
  return escaped.replace(BREAK, (found) => (found === '\\\\' ? found : '↵'));
}
