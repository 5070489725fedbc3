import type { ClientFinding, FindingEvidence, FindingKeys } from '../contract/client-findings';
import { leaseText } from '../lease-id';
import type { Wording } from './sentences';

export interface FindingWords {
  /** Has no subject and no full stop: it stands beside the name of the program. */
  readonly title: string;
  readonly evidence: string;
  readonly advice: string;
}

type Of<Kind> = Extract<FindingEvidence, { kind: Kind }>;

/** A client's finding in words. */
export function findingIn(wording: Wording, { evidence, others }: ClientFinding): FindingWords {
  const words = wordsOf(wording, evidence);
  if (others === 0) return words;
  return {
    ...words,
    evidence: wording.inTurn([words.evidence, wording.t('story.findings.others', {}, others)]),
  };
}

function wordsOf(wording: Wording, seen: FindingEvidence): FindingWords {
  switch (seen.kind) {
    case 'one-member':
      return oneMember(wording, seen);
    case 'watch-lost':
      return watchLost(wording, seen);
    case 'missed-revisions':
      return missedRevisions(wording, seen);
    case 'lease-not-renewed':
      return leaseNotRenewed(wording, seen);
    case 'polling':
      return polling(wording, seen);
  }
}

const keysIn = ({ t }: Wording, keys: FindingKeys) => t(`story.findings.keys.${keys.kind}`, keys);

function oneMember({ t, inTurn, formatClockMs }: Wording, seen: Of<'one-member'>): FindingWords {
  const evidence = t('story.findings.oneMember.seen', { ...seen, at: formatClockMs(seen.since) });
  if (seen.strandedAt === null) {
    const title = t('story.findings.oneMember.titleSoFar');
    if (seen.lostAt === null)
      return { title, evidence, advice: t('story.findings.oneMember.adviceSoFar', seen) };
    const lost = t('story.findings.oneMember.lost', { ...seen, at: formatClockMs(seen.lostAt) });
    return { title, evidence: inTurn([evidence, lost]), advice: t('story.findings.oneMember.adviceLost') };
  }
  return {
    title: t('story.findings.oneMember.title'),
    evidence: inTurn([
      evidence,
      t('story.findings.oneMember.stranded', { ...seen, at: formatClockMs(seen.strandedAt) }),
    ]),
    advice: t('story.findings.oneMember.advice'),
  };
}

function watchLost(wording: Wording, seen: Of<'watch-lost'>): FindingWords {
  const { t, formatClockMs } = wording;
  const named = { ...seen, keys: keysIn(wording, seen.keys), at: formatClockMs(seen.lostAt) };
  return {
    title: t(`story.findings.watchLost.title.${seen.cause}`),
    evidence: t('story.findings.watchLost.seen', named),
    advice: t(
      seen.cause === 'compaction'
        ? 'story.findings.watchLost.adviceCompacted'
        : 'story.findings.watchLost.advice',
    ),
  };
}

function missedRevisions(wording: Wording, seen: Of<'missed-revisions'>): FindingWords {
  const { t, inTurn, formatClockMs } = wording;
  const { missed } = seen;
  const named = { ...seen, keys: keysIn(wording, seen.keys), at: formatClockMs(seen.lostAt) };
  const what = missed
    ? t(missed.first === missed.last ? 'story.findings.missed.one' : 'story.findings.missed.many', missed)
    : t('story.findings.missed.maybe');
  return {
    title: t(seen.isFromNow ? 'story.findings.missed.fromNow' : 'story.findings.missed.tooLate', { what }),
    evidence: inTurn([
      t('story.findings.missed.seen', named),
      missed ? t('story.findings.missed.changes', {}, missed.changes) : t('story.findings.missed.unknown'),
      ...(missed?.isPartial ? [t('story.findings.missed.more')] : []),
    ]),
    advice: t('story.findings.missed.advice'),
  };
}

function leaseNotRenewed(wording: Wording, seen: Of<'lease-not-renewed'>): FindingWords {
  const { t, inTurn, formatClockMs, formatMicros } = wording;
  const evidence = t('story.findings.lease.seen', {
    lease: leaseText(seen.lease),
    at: formatClockMs(seen.lastRenewedAt),
    ttl: formatMicros(seen.ttl * 1e6),
  });
  return {
    title: t('story.findings.lease.title'),
    evidence: seen.isAfterFailure ? inTurn([evidence, t('story.findings.lease.afterFailure')]) : evidence,
    advice: t(seen.isAfterFailure ? 'story.findings.lease.advice' : 'story.findings.lease.adviceUnused'),
  };
}

function polling(wording: Wording, { keys, reads, forMs }: Of<'polling'>): FindingWords {
  const { t, formatNumber, formatMicros } = wording;
  const rate = formatNumber(Math.round((reads * 1000) / forMs));
  return {
    title: t('story.findings.polling.title', { keys: keysIn(wording, keys), rate }),
    evidence: t('story.findings.polling.seen', {
      reads: formatNumber(reads),
      time: formatMicros(forMs * 1000),
    }),
    advice: t('story.findings.polling.advice'),
  };
}
