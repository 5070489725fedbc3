import { padToWidth, textWidth } from '@shared/text-width';
import { visibleLine } from '@shared/visible-text';

/** Lines with aligned columns. The titles are in capitals, as in etcdctl's tables. */
export function tableLines(titles: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const all = [titles.map((title) => title.toUpperCase()), ...rows].map((row) => row.map(visibleLine));
  const widths = titles.map((_, column) => Math.max(...all.map((row) => textWidth(row[column] ?? ''))));
  return all.map((row) =>
    row
      .map((cell, column) => padToWidth(cell, widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
