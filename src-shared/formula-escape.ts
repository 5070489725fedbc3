/*
 * Spreadsheets run a cell that begins like a formula, unless an apostrophe marks it as text. Some of them also start a cell
 * after a semicolon, a tab or a line break. Apostrophes that are already there get one more, so the escape can be undone.
 */
const CELL_START = String.raw`(?<=^|[;\t\r\n])`;
const FORMULA = String.raw`(?='*[ "]*[=+\-@\uff1d\uff0b\uff0d\uff20])`;
const UNESCAPED = new RegExp(CELL_START + FORMULA, 'g');
const ESCAPED = new RegExp(`${CELL_START}'${FORMULA}`, 'g');

/** The text of a CSV cell that no spreadsheet runs. A number stays as it is. */
export function escapeFormulas(text: string): string {
  return /^[+-]?\d+(\.\d+)?$/.test(text) ? text : text.replace(UNESCAPED, "'");
}

/** Undoes `escapeFormulas`. */
export function unescapeFormulas(text: string): string {
  return text.includes("'") ? text.replace(ESCAPED, '') : text;
}
