import type { Implementer } from '../rpc/implementer';
import type { ClusterFiles } from './cluster-files';

interface Needs {
  readonly clusterFiles: ClusterFiles;
}

const never = new AbortController().signal;

/** Registers the area of cluster files. */
export function clusterFilesArea({ clusterFiles }: Needs, os: Implementer['clusterFiles']) {
  const router = {
    read: os.read.handler(({ input }) => clusterFiles.read(input)),
    clustersOf: os.clustersOf.handler(({ input }) =>
      clusterFiles.clustersOf(input.path).map(({ name }) => name),
    ),
    build: os.build.handler(async ({ input, signal = never }) => ({
      cluster: await clusterFiles.build(input, signal),
    })),
    open: os.open.handler(({ input, signal = never }) => clusterFiles.open(input, signal)),
  };
  return { router };
}
