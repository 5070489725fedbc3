import type { Implementer } from '../rpc/implementer';
import type { ClusterFiles } from './cluster-files';
import type { DescribeNeeds } from './describe';

interface Needs extends DescribeNeeds {
  readonly clusterFiles: ClusterFiles;
}

const never = new AbortController().signal;

/** Registers the area of cluster files. */
export function clusterFilesArea(needs: Needs, os: Implementer['clusterFiles']) {
  const { clusterFiles } = needs;
  const router = {
    read: os.read.handler(({ input }) => clusterFiles.read(input)),
    clustersOf: os.clustersOf.handler(({ input }) =>
      clusterFiles.clustersOf(input.path).map(({ name }) => name),
    ),
    build: os.build.handler(async ({ input, signal = never }) => ({
      cluster: await clusterFiles.build(input, signal),
    })),
    open: os.open.handler(({ input, signal = never }) => clusterFiles.open(input, signal)),
    describe: os.describe.handler(async ({ input, signal = never }) =>
      (await import('./describe')).describeCluster(input, needs, signal),
    ),
  };
  return { router };
}
