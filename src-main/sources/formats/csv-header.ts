/** The row of a CSV file that names its columns. Columns count from 0. */
export interface CsvHeader {
  /** From 1. What stands above it is a title. */
  readonly line: number;
  /** Where that line begins in the text. */
  readonly offset: number;
  readonly delimiter: string;
  /** As `columnName` gives them. */
  readonly names: readonly string[];
  readonly key: number;
  readonly value: number;
  /** -1 when there is none. */
  readonly encoding: number;
  /** Whether a space follows the delimiter, as in a file that was typed. */
  readonly isPadded: boolean;
}

const MAX_TITLE_LINES = 20;

/** Finds the header in the beginning of a file. It tells the delimiter, which a guess from the rows could get wrong. */
export function findCsvHeader(start: string): CsvHeader | null {
  let offset = 0;
  for (const [index, row] of start.split(/(?<=\n|\r(?!\n))/, MAX_TITLE_LINES + 1).entries()) {
    for (const delimiter of [',', ';', '\t', '|']) {
      const cells = row.split(delimiter);
      const names = cells.map(columnName);
      const key = names.indexOf(names.includes('key') ? 'key' : 'name');
      const [value, encoding] = [names.indexOf('value'), names.indexOf('value encoding')];
      if (key < 0 || value < 0) continue;
      const isPadded = cells.slice(1).every((cell) => cell.startsWith(' '));
      return { line: index + 1, offset, delimiter, names, key, value, encoding, isPadded };
    }
    offset += row.length;
  }
  return null;
}

/** A cell in lower case, without quotes, and with single spaces between its words. */
export function columnName(cell: string): string {
  return cell
    .replace(/["\s_-]+/g, ' ')
    .trim()
    .toLowerCase();
}
