/** The texts of `quorate run`. */
export const run = {
  description: 'run a command, such as your tests, with a throwaway cluster',
  command: 'the program and its arguments; no shell reads them',
  nodes: (count: number) => `how many nodes (default: the file’s, or ${count})`,
  security: 'what the cluster asks of its clients (default: the file’s, or none)',
  file: 'the file that describes the cluster (default: quorate.yaml, if this folder has one)',
  noFile: 'ignore this folder’s quorate.yaml',
  more: `The command gets ETCDCTL_ENDPOINTS, ETCD_ENDPOINTS, the variables for TLS and
the user, and etcdctl on PATH. Afterwards, the cluster is removed and all that
the command left running is ended.

Exit code: the command’s; 128 + n after a signal, 127 not found, 126 not
executable, 2 the cluster did not start.

Examples:
  quorate run -- npm test
  quorate run --nodes 1 --etcd 3.6 -- go test ./...`,
  starting: 'Starting a throwaway cluster…',
  badSize: (most: number) => `A cluster has 1 to ${most} nodes.`,
  notFound: (file: string) => `The command “${file}” was not found.`,
  noShell: "Check its name and PATH. For pipes and variables, use a shell: quorate run -- sh -c '…'",
  notExecutable: (file: string, reason: string) => `The command “${file}” cannot be run (${reason}).`,
  makeExecutable: 'Check that it is a program, and that you may execute it.',
  library: {
    badOption: (name: string | null, given: string) =>
      `startCluster cannot take ${given}${name === null || given === `"${name}"` ? '' : ` as ${name}`}.`,
    options:
      'Its options are nodes (a number), etcd (a version or path, as a string), security (none, password, tls or mutual-tls) and file (a path, or false).',
    stopped: 'The cluster was stopped.',
    startAnother: 'Start another one with startCluster().',
    groups: "Name each node once at most, as in split(['n1', 'n2']).",
    notStarted: (node: string, folder: string) =>
      `${node} did not start. Its log is in ${folder} until the cluster is stopped.`,
    noElection: (folder: string) =>
      `The nodes have a quorum, but elected no leader in time. Their logs are in ${folder} until the cluster is stopped.`,
  },
};
