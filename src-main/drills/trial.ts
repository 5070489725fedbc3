import type { DrillScript } from '@shared/contract/drill-script';
import type { DrillRun } from '@shared/contract/drills';
import type { ClusterTuning } from '@shared/contract/local';
import type { Disposable } from '../base/lifecycle';
import type { DrillCluster } from './drill-cluster';
import type { Picture } from './report/timeline-svg';

/** What uses a drill's cluster and is judged: Quorate's workload, or the user's program. */
export interface Trial extends Disposable {
  /** Aborted when there is no point in further steps. `judge` follows. */
  readonly cutShort: AbortSignal;
  /** Starts a new cluster, and returns its ID. */
  createCluster(signal: AbortSignal): Promise<string>;
  /** Resolves when the first step may be taken. */
  begin(subject: DrillCluster, tell: (phase: DrillRun['phase']) => void): Promise<void>;
  /** Call it once the cluster is whole again. Returns the drill's last phase. */
  judge(subject: DrillCluster, run: DrillRun): Promise<{ phase: DrillRun['phase']; picture: Picture }>;
}

/** The settings that a script asks of its cluster. */
export function tuningOf({ cluster: { preVote, ...asked } }: DrillScript): ClusterTuning {
  return {
    ...asked,
    autoCompaction: null,
    extraFlags: preVote === undefined ? [] : [`--pre-vote=${String(preVote)}`],
  };
}
