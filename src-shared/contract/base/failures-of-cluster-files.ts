import * as v from 'valibot';
import { yamlProblem } from './yaml-problem';

/** The failures of building a cluster from a file. See `failures.ts`. */
export const clusterFileFailures = {
  CLUSTER_FILE_INVALID: v.object({ path: v.string(), problems: v.array(yamlProblem) }),
  /** A node of a new cluster ended, or did not serve in time. `detail` is the line of its log that says why. */
  CLUSTER_NOT_BUILT: v.object({ node: v.string(), detail: v.string() }),
  /** Quorate ended while it built the cluster, so keys or users may be missing. */
  CLUSTER_HALF_BUILT: v.object({ name: v.string(), path: v.string() }),
  /** The cluster with that name was made by hand, or from another file. */
  CLUSTER_NOT_FROM_FILE: v.object({ name: v.string(), path: v.string() }),
  /** A reset would delete them with the cluster. */
  CLUSTER_HAS_CHECKPOINTS: v.object({ name: v.string(), checkpoints: v.array(v.string()) }),
} as const;
