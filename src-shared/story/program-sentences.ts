import { type ClientFinding, failsDrill } from '../contract/client-findings';
import { outcomeOf, type ProgramReport, wasMissed } from '../contract/program-drills';
import { grpcStatusName } from '../etcd/grpc-status';
import { findingIn } from './finding-sentences';
import type { Wording } from './sentences';

/** Its first row has the titles. */
export type Table = readonly (readonly string[])[];

export interface ProgramWords {
  readonly outcome: string;
  readonly reason: string;
  readonly findings: readonly { readonly isHarm: boolean; readonly title: string; readonly text: string }[];
  /** Only those that have rows. */
  readonly tables: readonly Table[];
  /** What the figures leave out. */
  readonly caveats: string;
}

/** The report of a drill of the user's program in words, for the window and for files. */
export function programReportIn(wording: Wording, report: ProgramReport): ProgramWords {
  const { t, inTurn } = wording;
  const { verdict, exitStatus: status, skipped } = report;
  return {
    outcome: t(`story.program.outcome.${outcomeOf(verdict)}`),
    reason: inTurn([
      t(`story.program.verdict.${verdict}`, { status }),
      ...(verdict === 'never-connected' && status !== null
        ? [t('story.program.endedUnconnected', { status })]
        : []),
      ...(wasMissed(report) ? [t('story.program.untouched')] : []),
    ]),
    findings: report.findings.map((finding) => findingOf(wording, finding)),
    tables: [factsOf, faultsOf, failuresOf, methodsOf]
      .map((tableOf) => tableOf(wording, report))
      .filter((table) => table.length > 1),
    caveats: inTurn([
      t('story.program.unseen'),
      ...(skipped ? [t('story.program.skipped', {}, skipped)] : []),
    ]),
  };
}

function findingOf(wording: Wording, finding: ClientFinding): ProgramWords['findings'][number] {
  const { t, inTurn } = wording;
  const { title, evidence, advice } = findingIn(wording, finding);
  const isHarm = failsDrill(finding);
  const otherwise = finding.resolvedAt === null ? 'advice' : 'resolved';
  const weight = isHarm ? 'harm' : otherwise;
  const kind = t(`story.program.finding.${weight}`);
  return {
    isHarm,
    title: t('story.program.finding.title', { kind, name: finding.process.name, title }),
    text: inTurn([evidence, advice]),
  };
}

function factsOf({ t, formatNumber, formatMicros }: Wording, report: ProgramReport): Table {
  const { members, methods, outage, watches, leases } = report;
  const total = (result: 'succeeded' | 'failed') =>
    formatNumber(methods.reduce((sum, method) => sum + method[result], 0));
  const time = formatMicros(outage?.duration ?? 0);
  const facts = [
    ['members', members.join(', ')],
    [
      'calls',
      methods.length > 0 &&
        t('story.program.facts.callCounts', { succeeded: total('succeeded'), failed: total('failed') }),
    ],
    ['outage', outage && (outage.isOpen ? t('story.program.facts.outageOpen', { time }) : time)],
    [
      'watches',
      methods.some(({ method }) => method === 'Watch') && t('story.program.facts.watchCounts', watches),
    ],
    [
      'leases',
      leases.kept + leases.lost + leases.pending > 0 && t('story.program.facts.leaseCounts', leases),
    ],
  ] as const;
  return [
    [t('story.program.facts.title'), t('story.program.facts.value')],
    ...facts.flatMap(([name, value]) => (value ? [[t(`story.program.facts.${name}`), value]] : [])),
  ];
}

function faultsOf({ t, formatMicros }: Wording, { faults, methods }: ProgramReport): Table {
  // Without any call that could be read, "none" would be a guess.
  const none = methods.length > 0 ? t('story.program.faults.none') : '–';
  return [
    (['title', 'isTouched', 'success'] as const).map((name) => t(`story.program.faults.${name}`)),
    ...faults.map(({ kind, nodes, isTouched, success }) => [
      t(`story.program.faults.kind.${kind}`, { nodes: nodes.join(', ') }),
      t(`story.program.faults.${isTouched ? 'yes' : 'no'}`),
      success ? t('story.program.faults.successAt', { ...success, time: formatMicros(success.after) }) : none,
    ]),
  ];
}

function failuresOf({ t, formatNumber }: Wording, { failures }: ProgramReport): Table {
  return [
    (['title', 'count', 'methods', 'message'] as const).map((name) => t(`story.program.failures.${name}`)),
    ...failures.map(({ status, count, methods, message }) => [
      typeof status === 'number' ? grpcStatusName(status) : t(`story.program.failures.${status}`),
      formatNumber(count),
      methods.join(', '),
      message,
    ]),
  ];
}

function methodsOf({ t, formatNumber }: Wording, { methods }: ProgramReport): Table {
  return [
    (['title', 'succeeded', 'failed'] as const).map((name) => t(`story.program.methods.${name}`)),
    ...methods.map(({ method, succeeded, failed }) => [
      method,
      formatNumber(succeeded),
      formatNumber(failed),
    ]),
  ];
}
