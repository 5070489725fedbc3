import { type Finding, type HealthReport, type Level, levels, worstOf } from '@shared/contract/doctor';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { evidenceText } from './evidence';
import { type Remedy, remedyOf } from './remedies';

/** A finding in words, or several that could not be checked for the same reason. */
export interface Entry {
  readonly id: string;
  readonly level: Level;
  readonly title: string;
  readonly evidence: readonly string[];
  readonly remedy: Remedy | null;
}

/** A report as the window, the command and the Markdown all say it. */
export interface ReportWords {
  readonly level: Level;
  /** How many findings each level has. */
  readonly summary: string;
  /** The worst first. */
  readonly troubles: readonly Entry[];
  readonly passed: readonly Entry[];
  /** The checks that were left out, by their reason. */
  readonly skipped: readonly { readonly title: string; readonly reason: string }[];
}

/** One finding in words. `target` is from `targetOption`. */
export function entryOf(finding: Finding, target: string): Entry {
  const { check, level, evidence } = finding;
  return {
    id: check,
    level,
    title: t(`doctor.check.${check}`),
    evidence: [
      ...new Set(evidence.filter((each) => level === 'ok' || each.level !== 'ok').map(evidenceText)),
    ],
    remedy: remedyOf(finding, target),
  };
}

export function reportWords({ findings, skipped }: HealthReport, target: string): ReportWords {
  const entries = findings.map((finding) => entryOf(finding, target));
  const counts = levels.flatMap((level) => {
    const count = findings.filter((each) => each.level === level).length;
    return count === 0 ? [] : t(`doctor.summary.${level}`, {}, count);
  });
  return {
    level: worstOf(findings),
    summary: formatList(counts),
    troubles: merged(entries.filter(({ level }) => level !== 'ok')),
    passed: entries.filter(({ level }) => level === 'ok'),
    skipped: [...new Set(skipped.map(({ reason }) => reason))].map((reason) => ({
      title: formatList(
        skipped.flatMap((each) => (each.reason === reason ? t(`doctor.check.${each.check}`) : [])),
      ),
      reason: t(`doctor.skip.${reason}`),
    })),
  };
}

/** One dead member, or missing metrics, leave a dozen checks unknown. They are said once. */
function merged(entries: readonly Entry[]): Entry[] {
  const causeOf = ({ id, level, evidence }: Entry) => (level === 'unknown' ? evidence.join('\n') : id);
  return entries.flatMap((entry) => {
    const alike = entries.filter((each) => causeOf(each) === causeOf(entry));
    return alike[0] === entry ? { ...entry, title: formatList(alike.map(({ title }) => title)) } : [];
  });
}
