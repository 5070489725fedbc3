import type { HealthReport } from '@shared/contract/doctor';
import { inMarkdown } from '@shared/markdown';
import { formatList, inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { type Entry, reportWords } from './report';

/** The report for a bug report. Names of members, roles and keys stay text. `target` is from `targetOption`. */
export function markdownOf(report: HealthReport, name: string, target: string): string {
  const { summary, troubles, passed, skipped } = reportWords(report, target);
  const about = [
    t('doctor.checkedAt', { at: report.at }),
    ...(report.versions.length > 0 ? [t('doctor.versions', { versions: formatList(report.versions) })] : []),
  ];
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [`## ${title}`, lines.join('\n')];
  const blocks = [
    `# ${inMarkdown(t('doctor.headingOf', { name }))}`,
    inMarkdown(formatList(about)),
    `**${summary}**`,
    ...troubles.flatMap(troubleBlocks),
    ...list(
      t('doctor.summary.ok', {}, passed.length),
      passed.map(({ title, evidence }) => `- **${title}**: ${inMarkdown(inTurn(evidence))}`),
    ),
    ...list(
      t('doctor.skipped', {}, report.skipped.length),
      skipped.map(({ title, reason }) => `- **${title}**: ${reason}`),
    ),
  ];
  return blocks.join('\n\n');
}

function troubleBlocks({ level, title, evidence, remedy }: Entry): string[] {
  return [
    `## ${t(`doctor.level.${level}`)}: ${title}`,
    evidence.map((line) => `- ${atLineStart(line)}`).join('\n'),
    ...(remedy ? [remedy.text] : []),
    ...(remedy?.command ? [`    ${remedy.command}`] : []),
  ];
}

/** A line can begin with a member's name, which must not start a heading, a quotation or a list. */
function atLineStart(text: string): string {
  return inMarkdown(text.trimStart()).replace(/^[#>+-]|(?<=^\d+)[.)](?= )/, '\\$&');
}
