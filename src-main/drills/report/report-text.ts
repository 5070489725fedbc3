import {
  type DrillReport,
  type DrillRun,
  failoverFigures,
  operationFigures,
  promises,
  type ReportFormat,
  summaryOf,
} from '@shared/contract/drills';
import type { Story } from '@shared/contract/stories';
import { type DrillDictionary, translatedDrill } from '@shared/drill-words';
import type { Language } from '@shared/language';
import { inMarkdown } from '@shared/markdown';
import { sentenceIn, titleIn } from '@shared/story/sentences';
import { padToWidth, textWidth } from '@shared/text-width';
import { visibleText } from '@shared/visible-text';
import { escapeHtml } from '../../base/host/notice-page';
import type { HostTexts } from '../../base/texts';

/** Its first row has the titles. */
type Table = readonly (readonly string[])[];

type Words = HostTexts['drill'];

/** What a report is written with. JSON is never translated. */
interface ReportLanguage {
  readonly language: Language;
  readonly words: Words;
  readonly dictionary: DrillDictionary;
}

/** What the timeline showed when the drill ended. */
export interface Seen {
  /** SVG. */
  readonly picture: (words: Words) => string;
  readonly stories: readonly Story[];
  /** The last size and version of the cluster that differed from those at the start. */
  readonly changedTo: { readonly nodes: number; readonly etcd: string } | null;
}

const fullStops: Readonly<Record<Language, string>> = { en: '.', 'zh-CN': '。' };

const STYLE = [
  'body{font:15px/1.5 system-ui;color:#1c1d26;background:#fff;max-width:1000px;margin:2rem auto;padding:1rem}',
  'table{border-collapse:collapse;width:100%;margin-block:2rem}',
  'th,td{text-align:left;vertical-align:top;padding:.4rem;border-bottom:1px #c9c9d4 solid}',
].join('');

/** A report as the text of a file. The HTML has the timeline's picture in it, and needs no other file. */
export function reportText(
  format: ReportFormat,
  written: DrillRun,
  report: DrillReport,
  { picture, stories, changedTo }: Seen,
  said: ReportLanguage,
): string {
  const { language, words, dictionary } = said;
  const run = format === 'json' ? written : translatedDrill(written, dictionary);
  const { title, nodes, startedAt, steps } = run;
  const about = { title, nodes, etcd: run.cluster?.etcd ?? '', startedAt };
  if (format === 'json')
    return `${asciiJson({ ...about, ...(changedTo && { changedTo }), ...report, steps })}\n`;
  const hints = report.promises.lease.outcome === 'broken' ? [words.revokedHint] : [];
  const changes = changedTo ? [words.changedTo(changedTo.nodes, changedTo.etcd)] : [];
  const summary = words.wording.inTurn([
    words.summary[summaryOf(report)],
    ...hints,
    words.about(about),
    ...changes,
  ]);
  const tables = tablesOf(run, report, stories, said).filter((table) => table.length > 1);
  if (format === 'md')
    return `${[`# ${inMarkdown(title)}`, summary, ...tables.map(markdownOf)].join('\n\n')}\n`;
  const head = `<meta charset="utf-8"><title>${asHtml(title)}</title><style>${STYLE}</style>`;
  const body = `<h1>${asHtml(title)}</h1><p>${asHtml(summary)}</p>${picture(words)}${tables.map(htmlOf).join('')}`;
  return `<!doctype html><html lang="${language}">${head}${body}</html>\n`;
}

function tablesOf(
  { steps }: DrillRun,
  report: DrillReport,
  stories: readonly Story[],
  { language, words }: ReportLanguage,
): readonly Table[] {
  const { wording } = words;
  const ms = (micros: number | null) => (micros === null ? '–' : `${Math.round(micros / 1000)} ms`);
  return [
    [
      words.promiseTitles,
      ...promises.map((name) => {
        const { outcome, checked, wrong } = report.promises[name];
        return [words.promise[name], words.outcome[outcome], String(checked), String(wrong)];
      }),
    ],
    [
      words.failoverTitles,
      ...report.failovers.map((each) => [
        `${each.from} → ${each.to}`,
        ...failoverFigures.map((name) => ms(each[name])),
      ]),
    ],
    [words.operationTitles, operationFigures.map((name) => String(report.operations[name] ?? '–'))],
    [
      words.stepTitles,
      ...steps.map(({ title, notes }) => [
        title,
        wording.inTurn(notes.map((note) => words.note(note) + fullStops[language])),
      ]),
    ],
    [
      words.storyTitles,
      ...stories.map((story) => [
        titleIn(wording, story),
        wording.inTurn(story.parts.map((part) => sentenceIn(wording, part))),
      ]),
    ],
  ];
}

/** With columns that line up, so that it reads well in a terminal, too. */
function markdownOf(table: Table): string {
  const [titles = [], ...rows] = table.map((row) => row.map(inMarkdown));
  const widths = titles.map((title, column) =>
    Math.min(70, Math.max(textWidth(title), ...rows.map((row) => textWidth(row[column] ?? '')))),
  );
  return [titles, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, column) => padToWidth(cell, widths[column] ?? 0)).join(' | ')} |`)
    .join('\n');
}

function asHtml(text: string): string {
  return escapeHtml(visibleText(text));
}

function htmlOf([titles = [], ...rows]: Table): string {
  const rowOf = (cells: readonly string[], tag: string) =>
    `<tr>${cells.map((cell) => `<${tag}>${asHtml(cell)}</${tag}>`).join('')}</tr>`;
  return `<table>${rowOf(titles, 'th')}${rows.map((row) => rowOf(row, 'td')).join('')}</table>`;
}

/** A report is printed to terminals, and JSON itself leaves many of their control characters as they are. */
function asciiJson(value: unknown): string {
  const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value, null, 2).replace(/[^\n -~]/g, escaped);
}
