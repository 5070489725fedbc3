import { type ClientFinding, failsDrill } from '@shared/contract/client-findings';
import type { ProgramVerdict } from '@shared/contract/program-drills';
import type { ProgramTraffic } from './program-traffic';

interface Evidence {
  readonly traffic: Pick<ProgramTraffic, 'hasConnected' | 'protocols' | 'isWaiting' | 'worksAfter'>;
  readonly hasEnded: boolean;
  readonly isInterrupted: boolean;
  readonly isAsPlanned: boolean;
  /** Milliseconds since 1970. */
  readonly stepsEndedAt: number;
  readonly findings: readonly ClientFinding[];
  /** Watches and leases that are neither back nor known to be lost. */
  readonly unsettled: number;
}

/** What the evidence shows so far. */
export function verdictOn(evidence: Evidence): ProgramVerdict {
  const { traffic, hasEnded, isInterrupted, isAsPlanned, stepsEndedAt, findings, unsettled } = evidence;
  if (isInterrupted) return 'interrupted';
  if (!traffic.hasConnected) return 'never-connected';
  if (hasEnded) return 'ended-early';
  if (!isAsPlanned) return 'unplanned';
  if (!traffic.protocols.has('grpc')) return traffic.protocols.has('tls') ? 'tls' : 'not-grpc';
  if (findings.some(failsDrill)) return 'harmed';
  if (traffic.isWaiting) return 'not-recovered';
  if (unsettled > 0) return 'unsettled';
  return traffic.worksAfter(stepsEndedAt) ? 'survived' : 'no-evidence';
}

/** Whether it is worth waiting for a better verdict, or for the rest of the harm. */
export function mayChange(verdict: ProgramVerdict, unsettled: number): boolean {
  if (verdict === 'harmed') return unsettled > 0;
  return ['not-recovered', 'unsettled', 'no-evidence'].includes(verdict);
}
