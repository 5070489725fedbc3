import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { UsageSummary } from '@shared/contract/usage';
import type { Live } from '../base/live';

/** The engine's service `usage`. */
export interface UsageSummaries {
  /** The latest finished scan of a connection; null before the first. Starts nothing. */
  latest(connection: ConnectionRef): Live<UsageSummary | null>;
  /** Scans now as a job, or joins the scan that runs. Rejects with the job's failure, or with CANCELLED. */
  measure(connection: ConnectionRef, signal: AbortSignal): Promise<UsageSummary>;
}
