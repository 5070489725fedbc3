import type { Role, User } from '@shared/contract/access';
import type { FailureValue } from '@shared/contract/base/failures';
import type { CertificateReport } from '@shared/contract/connections';
import type { MemberHealth } from '@shared/contract/health';
import type { MemberRow, MembersReport, MemberStatus } from '@shared/contract/members';
import type { UsageSummary } from '@shared/contract/usage';
import type { HashComparison, MemberSpace } from '@shared/contract/storage';
import type { MemberMetrics } from '../../metrics/scraper';

/** What a question brought: its answer, or why there is none. */
export type Asked<T> = { readonly value: T } | { readonly failure: FailureValue };

/** The time of each kind of read. Milliseconds. */
export interface Reads {
  readonly serializable: Asked<number>;
  /** null for a learner, which serves none. */
  readonly linearizable: Asked<number> | null;
}

export interface ServerCertificate extends CertificateReport {
  /** Its alternative names. */
  readonly names: readonly string[];
  /** The hosts of the member's own client URLs that it does not name. */
  readonly missing: readonly string[];
}

/** What a member that answers is asked besides its status. */
export interface Answers {
  /** The IDs in its own member list, sorted; null for a learner, which tells none. */
  readonly list: Asked<readonly string[]> | null;
  readonly reads: Reads;
  /** 'plain' without TLS; null when the handshake failed. */
  readonly certificate: ServerCertificate | 'plain' | null;
}

export interface MemberFacts extends MemberHealth {
  /** null when no endpoint leads to it. */
  readonly row: MemberRow | null;
  /** null while it does not answer, or hides its status. */
  readonly status: MemberStatus | null;
  /** The same, about a second before. */
  readonly earlier: MemberStatus | null;
  /** null while it does not answer. */
  readonly answers: Answers | null;
}

export interface Accounts {
  readonly isComplete: boolean;
  readonly users: readonly User[];
  readonly roles: readonly Role[];
}

/** How the cluster keeps strangers out: by etcd's users, only by client certificates, or not at all. */
export type Gate = 'users' | 'certificates' | 'none';

/** Everything that the checks judge. What is null about the cluster was not asked, because no member answers. */
export interface Facts {
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly cluster: MembersReport;
  readonly members: readonly MemberFacts[];
  /** The client URLs that are not on this machine's loopback. */
  readonly exposed: readonly string[];
  readonly hasTls: boolean;
  readonly skipsVerify: boolean;
  readonly ownCertificates: Asked<readonly CertificateReport[]>;
  readonly gate: Asked<Gate> | null;
  /** Asked only where the gate is `users`. */
  readonly accounts: Asked<Accounts> | null;
  readonly metrics: Asked<readonly MemberMetrics[]> | null;
  readonly spaces: readonly MemberSpace[];
  /** The oldest is 1 until the first compaction. */
  readonly revisions: Asked<{ readonly oldest: bigint; readonly newest: bigint }> | null;
  readonly hashes: Asked<HashComparison> | 'not-wanted' | null;
  /** The latest scan; null without one. */
  readonly usage: UsageSummary | null;
}
