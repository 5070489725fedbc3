import { finished } from 'node:stream/promises';
import { unescapeFormulas } from '@shared/formula-escape';
import { CsvError, parse } from 'csv-parse';
import { columnName, type CsvHeader, findCsvHeader } from './csv-header';
import { bytesOfBase64 } from './fields';
import type { FileEntry, FileInput } from './format';

/** How much of a file is searched for the header. Characters. */
const START = 64 * 1024;
/** A missing quote must not pull the rest of a large file into one cell. Bytes. */
const MAX_ROW = 64 * 2 ** 20;
const LINE_BREAK = /\r\n?|\n/g;

/** A table with the columns Key and Value, and perhaps Value Encoding: our own, dbx's, or one from a spreadsheet. */
export async function* readCsv(input: FileInput): AsyncIterable<FileEntry[]> {
  const header = findCsvHeader(await startOf(input));
  if (!header) throw input.damaged(1, 'header');
  const entryOf = rowReader(input, header);
  const page: FileEntry[] = [];
  // The parser's own count is the line where a row ends.
  let line = header.line;
  const parser = parse({
    delimiter: header.delimiter,
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    trim: header.isPadded,
    max_record_size: MAX_ROW,
    on_record(cells) {
      const entry = entryOf(cells, line);
      if (entry) page.push(entry);
      line += cells.reduce((lines, cell) => lines + (cell.match(LINE_BREAK)?.length ?? 0), 1);
      return null;
    },
  });
  const ended = finished(parser.resume()).catch((error: unknown) => error);
  let title = header.offset;
  for await (const piece of input.text()) {
    const failed = await new Promise((resolve) => parser.write(piece.slice(title), resolve));
    if (failed) break;
    title = Math.max(0, title - piece.length);
    yield page.splice(0);
  }
  parser.end();
  const error = await ended;
  if (error instanceof CsvError)
    throw input.damaged(line, error.code === 'CSV_MAX_RECORD_SIZE' ? 'tooLong' : 'quotes');
  if (error instanceof Error) throw error;
  yield page;
}

async function startOf(input: FileInput): Promise<string> {
  let start = '';
  for await (const piece of input.text()) if ((start += piece).length >= START) break;
  return start;
}

/** Reads a row; null for an empty one and for the header. */
function rowReader(input: FileInput, { names, ...column }: CsvHeader) {
  // dbx does not escape formulas, so an apostrophe in its files belongs to the text.
  const isFromDbx = ['value encoding', 'revision', 'lease'].every((name) => names.includes(name));
  const textOf = isFromDbx ? (cell: string) => cell : unescapeFormulas;
  const isBlank = (cell: string) => cell.trim() === '';

  return (cells: readonly string[], line: number): FileEntry | null => {
    if (cells.every(isBlank) || names.every((name, at) => name === columnName(cells[at] ?? ''))) return null;
    const [key, value] = [cells[column.key], cells[column.value]];
    const encoding = column.encoding < 0 ? '' : cells[column.encoding];
    const hasMore = cells.some((cell, at) => at > names.findLastIndex(Boolean) && !isBlank(cell));
    if (key === undefined || value === undefined || encoding === undefined || hasMore)
      throw input.damaged(line, 'columns');
    const isBase64 = columnName(encoding) === 'base64';
    if (!isBase64 && !/^(utf ?8|text|)$/.test(columnName(encoding))) throw input.damaged(line, 'encoding');
    const bytes = isBase64 ? bytesOfBase64(input, textOf(value), line) : Buffer.from(textOf(value));
    return { key: Buffer.from(textOf(key)), value: bytes, line };
  };
}
