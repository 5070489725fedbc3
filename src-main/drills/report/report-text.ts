import {
  type DrillReport,
  type DrillRun,
  failoverFigures,
  operationFigures,
  promises,
  type ReportFormat,
  summaryOf,
} from '@shared/contract/drills';
import { outcomeOf, type ProgramReport } from '@shared/contract/program-drills';
import type { Story } from '@shared/contract/stories';
import { type DrillDictionary, translatedDrill } from '@shared/drill-words';
import type { Language } from '@shared/language';
import { programReportIn, type Table } from '@shared/story/program-sentences';
import { sentenceIn, titleIn } from '@shared/story/sentences';
import type { HostTexts } from '../../base/texts';
import { htmlOf, jsonOf, junitOf, markdownOf, type Page } from './formats';
import type { Picture } from './timeline-svg';

type Words = HostTexts['drill'];

/** What a report is written with. JSON is never translated. */
interface ReportLanguage {
  readonly language: Language;
  readonly words: Words;
  readonly dictionary: DrillDictionary;
}

/** What the timeline showed when the drill ended. */
export interface Seen {
  readonly picture: Picture;
  readonly stories: readonly Story[];
  /** The last size and version of the cluster that differed from those at the start. */
  readonly changedTo: { readonly nodes: number; readonly etcd: string } | null;
  /** How long the drill took. */
  readonly seconds: number;
}

/** What was found, without what every report says of its drill. */
type Result = Pick<Page, 'blocks' | 'checks'> & { readonly summary: readonly string[] };

const fullStops: Readonly<Record<Language, string>> = { en: '.', 'zh-CN': '。' };

/** The report of a run as the text of a file; null when the run has none. */
export function reportText(
  format: ReportFormat,
  run: DrillRun,
  seen: Seen,
  said: ReportLanguage,
): string | null {
  const { phase, nodes, startedAt } = run;
  if (phase.kind !== 'ended' && phase.kind !== 'judged') return null;
  const { changedTo } = seen;
  const about = { title: run.title, nodes, etcd: run.cluster?.etcd ?? '', startedAt };
  if (format === 'json') {
    const outcome = phase.kind === 'judged' && { outcome: outcomeOf(phase.report.verdict) };
    return jsonOf({
      ...about,
      ...(changedTo && { changedTo }),
      ...outcome,
      ...phase.report,
      steps: run.steps,
    });
  }
  const { language, words, dictionary } = said;
  const { title, steps } = translatedDrill(run, dictionary);
  const result =
    phase.kind === 'ended' ? workloadResult(phase.report, words) : programResult(phase.report, words);
  const changes = changedTo ? [words.changedTo(changedTo.nodes, changedTo.etcd)] : [];
  const page: Page = {
    title,
    summary: words.wording.inTurn([...result.summary, words.about(about), ...changes]),
    blocks: [...result.blocks, ...courseOf(steps, seen.stories, said)].filter(
      (block) => typeof block === 'string' || block.length > 1,
    ),
    checks: result.checks,
  };
  if (format === 'junit') return junitOf(page, startedAt, seen.seconds);
  return format === 'md' ? markdownOf(page) : htmlOf(page, seen.picture(words), language);
}

function programResult(report: ProgramReport, words: Words): Result {
  const { inTurn } = words.wording;
  const { outcome, reason, findings, tables, caveats } = programReportIn(words.wording, report);
  const harms = findings.filter(({ isHarm }) => isHarm).map(({ title }) => title);
  const failure = { type: report.verdict, message: inTurn([outcome, reason, ...harms]) };
  return {
    summary: [outcome, reason],
    blocks: [...findings.map(({ title, text }) => inTurn([title, text])), ...tables, caveats],
    checks: [{ name: words.survives, failure: report.verdict === 'survived' ? null : failure }],
  };
}

function workloadResult(report: DrillReport, words: Words): Result {
  const ms = (micros: number | null) => (micros === null ? '–' : `${Math.round(micros / 1000)} ms`);
  const verdicts = promises.map((promise) => ({ name: words.promise[promise], ...report.promises[promise] }));
  return {
    summary: [
      words.summary[summaryOf(report)],
      ...(report.promises.lease.outcome === 'broken' ? [words.revokedHint] : []),
    ],
    blocks: [
      [
        words.promiseTitles,
        ...verdicts.map(({ name, outcome, checked, wrong }) => [
          name,
          words.outcome[outcome],
          String(checked),
          String(wrong),
        ]),
      ],
      [
        words.failoverTitles,
        ...report.failovers.map((each) => [
          `${each.from} → ${each.to}`,
          ...failoverFigures.map((name) => ms(each[name])),
        ]),
      ],
      [words.operationTitles, operationFigures.map((name) => String(report.operations[name] ?? '–'))],
    ],
    checks: verdicts.map(({ name, outcome }) => ({
      name,
      failure: outcome === 'held' ? null : { type: outcome, message: words.outcome[outcome] },
    })),
  };
}

function courseOf(
  steps: DrillRun['steps'],
  stories: readonly Story[],
  { language, words }: ReportLanguage,
): readonly Table[] {
  const { wording } = words;
  return [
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
