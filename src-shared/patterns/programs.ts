/** The file of each language in a pattern's folder. */
export const PROGRAM_FILES = {
  go: 'main.go',
  python: 'main.py',
  node: 'main.mjs',
  java: 'Main.java',
  etcdctl: 'etcdctl.sh',
} as const;

export type ProgramLanguage = keyof typeof PROGRAM_FILES;

export interface ProgramValues {
  /** URLs with scheme and port. */
  readonly endpoints: readonly string[];
  /** The prefix of the pattern's keys, without a slash at its end. */
  readonly name: string;
  /** Seconds. */
  readonly ttl: number;
}

/** A program runs as it stands: it has constants with examples, not placeholders. */
const CONSTANT = /\b(endpoints|name|ttl)( *= *)(?:"[^"]*"|'[^']*'|\d+)/gi;

/** Sets the constants at the top of a program. No value can end its quotes. */
export function fillProgram(source: string, language: ProgramLanguage, values: ProgramValues): string {
  const quote = QUOTE[language];
  const literals: Record<string, string> = {
    endpoints: quote(values.endpoints.join(',')),
    name: quote(values.name),
    ttl: String(values.ttl),
  };
  return source.replace(
    CONSTANT,
    (_, constant: string, equals: string) => constant + equals + (literals[constant.toLowerCase()] ?? ''),
  );
}

const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** A text as a literal of each language. */
export const QUOTE: Record<ProgramLanguage, (text: string) => string> = {
  // Go refuses a byte order mark inside a file.
  go: (text) => JSON.stringify(text).replace(/\ufeff/g, escaped),
  python: (text) => JSON.stringify(text),
  node: (text) => `'${JSON.stringify(text).slice(1, -1).replaceAll("'", "\\'")}'`,
  // Before Java 18 the encoding of a source file depends on the machine.
  java: (text) => JSON.stringify(text).replace(/[^ -~]/g, escaped),
  etcdctl: (text) => `'${text.replaceAll("'", "'\\''")}'`,
};
