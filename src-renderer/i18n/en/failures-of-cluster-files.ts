/** Failures of building a cluster from a file. */
export default {
  CLUSTER_FILE_INVALID: {
    what: '{path} cannot be used.',
    next: 'Nothing was changed. Correct the file and try again.',
  },
  CLUSTER_NOT_BUILT: {
    what: 'The new cluster was removed, because {node} did not start to serve. {detail}',
    next: 'Check the tuning and the version of etcd, and try again.',
  },
  CLUSTER_HALF_BUILT: {
    what: 'Building “{name}” from {path} was interrupted, so keys or users may be missing.',
    next: 'Rebuild it with “quorate up --reset”, or with “Open a cluster file…” in the window.',
  },
  CLUSTER_NOT_FROM_FILE: {
    what: 'The cluster “{name}” was not built from {path}.',
    next: 'Nothing was changed. Choose another name.',
  },
  CLUSTER_HAS_CHECKPOINTS: {
    what: 'Rebuilding “{name}” would delete its checkpoints: {checkpoints}.',
    next: 'Nothing was changed. Delete each with “quorate checkpoint --delete NAME”, or the whole cluster with “quorate down --delete”.',
  },
};
