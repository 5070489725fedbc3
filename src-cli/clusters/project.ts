import { clusterFileIn } from '../../src-main/base/files/cluster-file-path';
import type { EngineClient } from '../../src-main/control/client';

/** The cluster file of the current folder, and the name of the cluster that was built from it, if any. */
export interface Project {
  readonly path: string;
  readonly cluster: string | undefined;
}

/** null in a folder without a cluster file. */
export async function projectHere(engine: EngineClient): Promise<Project | null> {
  const path = clusterFileIn('.');
  if (path === null) return null;
  const [cluster] = await engine.clusterFiles.clustersOf({ path });
  return { path, cluster };
}
