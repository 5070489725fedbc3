import { escapeFormulas } from '@shared/formula-escape';
import { visibleLine, visibleText } from '@shared/visible-text';

/** A cell of a list as a copy has it: as it is shown, and its exact value where the text shortens it. */
export interface CopiedCell {
  readonly text: string;
  readonly value?: string | number | boolean | null;
}

export const copyForms = ['text', 'csv', 'json'] as const;
export type CopyForm = (typeof copyForms)[number];

/** What is copied: the columns, by their IDs and titles, and a cell for each of them in every row. */
export interface CopiedRows {
  readonly columns: readonly { readonly id: string; readonly title: string; readonly figures?: boolean }[];
  readonly rows: readonly (readonly CopiedCell[])[];
}

export function exactOf({ text, value = text }: CopiedCell): string | number | boolean | null {
  return value;
}

/** The rows in one of the forms; text and CSV begin with the titles. */
export function copied(form: CopyForm, { columns, rows }: CopiedRows): string {
  if (form === 'json') {
    const objects = rows.map((row) =>
      Object.fromEntries(row.map((cell, index) => [columns[index]?.id ?? '', exactOf(cell)] as const)),
    );
    return JSON.stringify(objects, null, 2);
  }
  const titles = columns.map(({ title }) => title);
  if (form === 'csv') {
    const lines = [titles, ...rows.map((row) => row.map((cell) => String(exactOf(cell) ?? '')))];
    return lines.map((line) => `${line.map(inCsv).join(',')}\r\n`).join('');
  }
  const figures = new Set(columns.flatMap(({ figures }, index) => (figures === true ? [index] : [])));
  return asText([titles, ...rows.map((row) => row.map(({ text }) => visibleLine(text)))], figures);
}

/** RFC 4180, without formulas, because others may have written the text. Control characters are written out; only JSON is exact. */
function inCsv(text: string): string {
  const safe = escapeFormulas(visibleText(text));
  return /[",\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** A longer cell sticks out of its column, or every row would be padded to its length. Characters. */
const WIDEST = 120;

/** Columns aligned with spaces, figures right-aligned, two spaces apart. */
function asText(rows: readonly (readonly string[])[], figures: ReadonlySet<number>): string {
  const widths: number[] = [];
  for (const row of rows)
    row.forEach(
      (cell, column) => (widths[column] = Math.max(widths[column] ?? 0, Math.min(cell.length, WIDEST))),
    );
  const aligned = (cell: string, column: number) =>
    figures.has(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0);
  return rows.map((row) => row.map(aligned).join('  ').trimEnd()).join('\n');
}
