/** The pieces of a regular expression's source that matter for line ends: a set, an escape or an anchor. */
const PIECES = /\[(?:\\.|[^\\\]])*\]|\\(?:x0[dD]|u000[dD]|.)|[$^]/gs;

/** Whether a pattern asks for CR outside a set. Such a pattern sees the line ends as they are, so that it can change them. */
export function namesCr({ source }: RegExp): boolean {
  return source.match(PIECES)?.some((piece) => /^\\(?:r|x0[dD]|u000[dD])$/.test(piece)) ?? false;
}

/** The matches from a position on, in the text as it is. `^` and `$` never match between CR and LF. */
export function matchesAsIs(
  text: string,
  { source, flags }: RegExp,
  from: number,
): Iterable<RegExpExecArray> {
  const guarded = source.replace(PIECES, (piece) =>
    piece === '^' || piece === '$' ? String.raw`${piece}(?!(?<=\r)\n)` : piece,
  );
  return matchesFrom(text, new RegExp(guarded, flags), from);
}

/**
 * The matches from a position on. The pattern sees each CRLF as one LF, so no match begins or ends inside it. A match has its
 * place and its content from the real text; so do its groups, if the pattern has the flag `d`.
 */
export function* matchesAsLf(text: string, pattern: RegExp, from: number): Iterable<RegExpExecArray> {
  const seen = text.replaceAll('\r\n', '\n');
  if (seen.length === text.length) {
    yield* matchesFrom(text, pattern, from);
    return;
  }
  const places = new Int32Array(seen.length + 1);
  for (let at = 0, real = 0; at < places.length; at++) {
    places[at] = real;
    real += text.startsWith('\r\n', real) ? 2 : 1;
  }
  for (const match of matchesFrom(seen, pattern, places.indexOf(from))) {
    match[0] = text.slice(places[match.index], places[match.index + match[0].length]);
    for (let group = 1; group < match.length; group++) {
      const span = match.indices?.[group];
      if (span) match[group] = text.slice(places[span[0]], places[span[1]]);
    }
    match.index = places[match.index] ?? 0;
    yield match;
  }
}

function matchesFrom(text: string, pattern: RegExp, from: number): Iterable<RegExpExecArray> {
  pattern.lastIndex = from;
  return text.matchAll(pattern);
}

/** Tells for ascending positions whether a new line there ends with CRLF. The rule is that of Enter: see `insertCrlf`. */
export function crlfTeller(text: string): (at: number) => boolean {
  let [lineEnd, isCrlf] = [-1, false];
  return (at) => {
    if (at <= lineEnd) return isCrlf;
    const before = text.lastIndexOf('\n', at - 1);
    lineEnd = text.indexOf('\n', at);
    if (lineEnd < 0) lineEnd = text.length;
    return (isCrlf = text[lineEnd - 1] === '\r' || text[before - 1] === '\r');
  };
}
