import { escapeFormulas } from '@shared/formula-escape';
import { CONTROLS } from '@shared/values/plain';
import { stringify } from 'csv-stringify/sync';
import type { Entry } from '../../base/bytes/entry';
import { toBase64 } from './base64';
import type { ExportInput } from './format';
import { cannotHold, piecesOf, utf8Of } from './write-text';

/** Without it, Excel does not read the file as UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';

/** A table for spreadsheets. A value that is not text is in base64. */
export async function* writeCsv(input: ExportInput): AsyncIterable<string> {
  yield BYTE_ORDER_MARK + rowOf(['Key', 'Value', 'Value Encoding']);
  yield* piecesOf(input.pages(), (entry) => rowOf(cellsOf(entry)));
}

function cellsOf({ key, value }: Entry): string[] {
  const [name, text] = [utf8Of(key), utf8Of(value)];
  if (name === null || CONTROLS.test(name)) throw cannotHold(key, 'keyNotText');
  return text === null || CONTROLS.test(text) ? [name, toBase64(value), 'base64'] : [name, text, 'utf8'];
}

function rowOf(cells: readonly string[]): string {
  return stringify([cells.map(escapeFormulas)], { record_delimiter: '\r\n', quoted_match: /[\r\n;\t]/ });
}
