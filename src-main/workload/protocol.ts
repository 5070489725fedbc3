import type { ConnectionSpec } from '@shared/contract/connections';
import type { ClientNews } from '@shared/contract/moments';
import type { WorkloadCheck, WorkloadEnd, WorkloadFigures, WorkloadPlan } from '@shared/contract/workload';

/** What passes between the engine and the thread of a workload. */

export interface WorkloadSpec {
  readonly id: string;
  readonly plan: WorkloadPlan;
  /** Whether half of the writes compare first, `Auditors` run beside it, and it outlasts a full database. */
  readonly isAudited: boolean;
  /** Where the clients go. */
  readonly target: ConnectionSpec;
  /** For a local cluster: the endpoints whose nodes run. */
  readonly running: readonly string[] | null;
  /** The database's quota, for members that do not report it. Bytes. */
  readonly quota: number;
  /** The lease that all keys are attached to; the thread keeps it alive. */
  readonly lease: bigint;
  /** Where the history is written. */
  readonly history: string;
}

/** `start` comes first. `running` updates the spec's field of that name. */
export type WorkloadRequest =
  | { readonly kind: 'start'; readonly spec: WorkloadSpec }
  | { readonly kind: 'running'; readonly endpoints: readonly string[] }
  | { readonly kind: 'stop'; readonly why: WorkloadEnd };

export interface Progress {
  readonly figures: WorkloadFigures;
  readonly news: ClientNews;
}

export type WorkloadReport = Progress &
  (
    | { readonly kind: 'figures' }
    /** The last report. */
    | { readonly kind: 'ended'; readonly why: WorkloadEnd; readonly check: WorkloadCheck }
  );

/** The worker's end of the message channel: it receives requests and sends reports. */
export interface WorkerPort {
  on(event: 'message', listener: (request: WorkloadRequest) => void): void;
  on(event: 'close', listener: () => void): void;
  postMessage(report: WorkloadReport): void;
}
