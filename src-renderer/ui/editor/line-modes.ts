import type { StreamParser } from '@codemirror/language';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { toml } from '@codemirror/legacy-modes/mode/toml';

/** Our editors keep these characters inside a line, but "." in a regular expression does not match them. */
const OTHER_LINE_ENDS = /[\r\u2028\u2029]/g;
/** Longer lines are not coloured: the TOML mode can scan the rest of a line for each token. Characters. */
const MAX_LINE_LENGTH = 10_000;

/** Makes a mode skip long lines, and see spaces in place of `OTHER_LINE_ENDS`. The TOML mode loops for ever when a string has one. */
function withPlainLines(mode: StreamParser<unknown>): StreamParser<unknown> {
  return {
    ...mode,
    token(stream, state) {
      if (stream.string.length > MAX_LINE_LENGTH) {
        stream.skipToEnd();
        return null;
      }
      if (stream.sol()) stream.string = stream.string.replace(OTHER_LINE_ENDS, ' ');
      return mode.token(stream, state);
    },
  };
}

/** The grammars that colour a text line by line. */
export const lineModes = { toml: withPlainLines(toml), properties: withPlainLines(properties) };
