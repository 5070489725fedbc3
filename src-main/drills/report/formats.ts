import type { Language } from '@shared/language';
import { inMarkdown } from '@shared/markdown';
import type { Table } from '@shared/story/program-sentences';
import { padToWidth, textWidth } from '@shared/text-width';
import { visibleText } from '@shared/visible-text';
import { escapeHtml } from '../../base/host/notice-page';

/** A report in words. All of it is plain text. */
export interface Page {
  readonly title: string;
  readonly summary: string;
  /** Paragraphs and tables. */
  readonly blocks: readonly (string | Table)[];
  /** What a CI system shows as tests. `failure` is null for one that passed. */
  readonly checks: readonly {
    readonly name: string;
    readonly failure: { readonly type: string; readonly message: string } | null;
  }[];
}

const STYLE = [
  'body{font:15px/1.5 system-ui;color:#1c1d26;background:#fff;max-width:1000px;margin:2rem auto;padding:1rem}',
  'table{border-collapse:collapse;width:100%;margin-block:2rem}',
  'th,td{text-align:left;vertical-align:top;padding:.4rem;border-bottom:1px #c9c9d4 solid}',
].join('');

export function markdownOf({ title, summary, blocks }: Page): string {
  const parts = [summary, ...blocks].map((block) =>
    typeof block === 'string' ? inMarkdown(block) : markdownTable(block),
  );
  return `${[`# ${inMarkdown(title)}`, ...parts].join('\n\n')}\n`;
}

/** With columns that line up, so that it reads well in a terminal, too. */
function markdownTable(table: Table): string {
  const [titles = [], ...rows] = table.map((row) => row.map(inMarkdown));
  const widths = titles.map((title, column) =>
    Math.min(70, Math.max(textWidth(title), ...rows.map((row) => textWidth(row[column] ?? '')))),
  );
  return [titles, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, column) => padToWidth(cell, widths[column] ?? 0)).join(' | ')} |`)
    .join('\n');
}

/** Needs no other file. `picture` is SVG. */
export function htmlOf({ title, summary, blocks }: Page, picture: string, language: Language): string {
  const head = `<meta charset="utf-8"><title>${escaped(title)}</title><style>${STYLE}</style>`;
  const parts = blocks.map((block) =>
    typeof block === 'string' ? `<p>${escaped(block)}</p>` : htmlTable(block),
  );
  const body = `<h1>${escaped(title)}</h1><p>${escaped(summary)}</p>${picture}${parts.join('')}`;
  return `<!doctype html><html lang="${language}">${head}${body}</html>\n`;
}

function htmlTable([titles = [], ...rows]: Table): string {
  const rowOf = (cells: readonly string[], tag: string) =>
    `<tr>${cells.map((cell) => `<${tag}>${escaped(cell)}</${tag}>`).join('')}</tr>`;
  return `<table>${rowOf(titles, 'th')}${rows.map((row) => rowOf(row, 'td')).join('')}</table>`;
}

/** JUnit XML, with the whole report as the suite's output and as the text of each failure. `startedAt` is ISO 8601. */
export function junitOf(page: Page, startedAt: string, seconds: number): string {
  const [title, whole] = [escaped(page.title), escaped(markdownOf(page))];
  const failures = page.checks.filter(({ failure }) => failure).length;
  const totals = `tests="${page.checks.length}" failures="${failures}" errors="0" time="${seconds.toFixed(3)}"`;
  const time = (seconds / page.checks.length).toFixed(3);
  const cases = page.checks.map(({ name, failure }) => {
    const start = `    <testcase classname="${title}" name="${escaped(name)}" time="${time}"`;
    if (!failure) return `${start}/>`;
    const about = `type="${escaped(failure.type)}" message="${escaped(failure.message)}"`;
    return `${start}><failure ${about}>${whole}</failure></testcase>`;
  });
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="Quorate" ${totals}>`,
    `  <testsuite name="${title}" ${totals} skipped="0" timestamp="${startedAt.slice(0, 19)}">`,
    ...cases,
    `    <system-out>${whole}</system-out>`,
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

/** For HTML and XML. XML 1.0 cannot hold control characters, lone surrogates, U+FFFE or U+FFFF in any form. */
function escaped(text: string): string {
  return escapeHtml(visibleText(text).replace(/[\p{Surrogate}\ufffe\uffff]/gu, '\ufffd'));
}

/** A report is printed to terminals, and JSON itself leaves many of their control characters as they are. */
export function jsonOf(value: unknown): string {
  const inAscii = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(value, null, 2).replace(/[^\n -~]/g, inAscii)}\n`;
}
