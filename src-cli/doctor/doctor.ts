import { needsSignIn } from '@shared/contract/base/refusals';
import { type HealthReport, worstOf } from '@shared/contract/doctor';
import { evidenceText } from '../../src-renderer/areas/doctor/words/evidence';
import { markdownOf } from '../../src-renderer/areas/doctor/words/markdown';
import { targetOption } from '../../src-renderer/areas/doctor/words/remedies';
import { entryOf, reportWords } from '../../src-renderer/areas/doctor/words/report';
import { failureText } from '../../src-renderer/i18n/failure-text';
import { formatList, inTurn } from '../../src-renderer/i18n/list';
import { t } from '../../src-renderer/i18n/text';
import { failureOf } from '../../src-renderer/rpc/failure';
import type { ConnectionOptions } from '../clusters/connection-options';
import { PasswordNeeded, withConnection } from '../clusters/with-connection';
import type { Run } from '../frame/action';
import { CommandError, FINDING, FINE } from '../frame/exit';
import { texts } from '../texts/index';

interface Options extends ConnectionOptions {
  readonly hashes?: boolean;
  readonly all?: boolean;
  readonly markdown?: boolean;
  readonly strict?: boolean;
}

export const doctor: Run<Options> = async (invocation) => {
  const { options, output, signal } = invocation;
  const { hashes = false, all = false, markdown = false, strict = false } = options;
  const { choice, report } = await withConnection(invocation, async (engine, connection, chosen) => {
    output.progress(texts.doctor.checking(chosen.name));
    const checked = await engine.doctor.check({ connection, hashes }, { signal }).catch((error: unknown) => {
      const failure = failureOf(error);
      // The system's store may refuse a password that it has saved.
      if (chosen.user !== null && failure?.code === 'PASSWORD_MISSING') throw new PasswordNeeded(chosen.user);
      if (!failure || !needsSignIn(failure.code)) throw error;
      throw new CommandError(failure.code, failureText(failure).what, texts.clusters.connection.signIn);
    });
    return { choice: chosen, report: checked };
  });
  const { name, saved, cluster } = choice;
  const target = targetOption((saved ?? cluster) ? 'connection' : 'endpoints', name);
  await output.result(dataOf(report, name, target), () =>
    markdown ? markdownOf(report, name, target) : textOf(report, name, target, all),
  );
  const level = worstOf(report.findings);
  return level === 'ok' || (level === 'unknown' && !strict) ? FINE : FINDING;
};

/** The engine's report, with the words for each finding. */
function dataOf({ findings, ...report }: HealthReport, name: string, target: string) {
  return {
    name,
    level: worstOf(findings),
    ...report,
    findings: findings.map((finding) => {
      const { title, remedy } = entryOf(finding, target);
      return {
        ...finding,
        title,
        evidence: finding.evidence.map((each) => ({ ...each, text: evidenceText(each) })),
        remedy: remedy && { text: remedy.text, command: remedy.command },
      };
    }),
  };
}

function textOf(report: HealthReport, name: string, target: string, listsAll: boolean): string {
  const { summary, troubles, passed, skipped } = reportWords(report, target);
  const { line } = texts.doctor;
  const block = (head: string, lines: readonly string[]) =>
    [head, ...lines.map((each) => `  ${each}`)].join('\n');
  const found = troubles.map(({ level, title, evidence, remedy }) =>
    block(line(t(`doctor.level.${level}`), title), [
      ...evidence,
      ...(remedy ? [`→ ${remedy.text}`] : []),
      ...(remedy?.command ? [`$ ${remedy.command}`] : []),
    ]),
  );
  const leftOut = t('doctor.skipped', {}, report.skipped.length);
  const rest = [
    block(
      t('doctor.summary.ok', {}, passed.length),
      passed.map(({ title, evidence }) => line(title, inTurn(evidence))),
    ),
    block(
      leftOut,
      skipped.map(({ title, reason }) => line(title, reason)),
    ),
  ];
  return [...found, ...(listsAll ? rest : []), line(name, formatList([summary, leftOut]))].join('\n\n');
}
