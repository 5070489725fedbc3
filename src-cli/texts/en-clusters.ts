import { typed } from './typed';

const list = (names: readonly string[]) => names.join(', ');
const nodes = (count: number) => (count === 1 ? '1 node' : `${count} nodes`);

/** The texts of the commands for clusters. */
export const clusters = {
  help: {
    clusters: 'Clusters:',
    faults: 'Faults:',
    up: 'start a local cluster in the background, and wait for its leader',
    upName: (name: string) =>
      `the cluster to create or to start again (default: that of quorate.yaml, or ${name})`,
    upFile: 'the cluster file to build from (default: quorate.yaml in this folder, if there is one)',
    upReset: 'delete the cluster with its data, and build it from its file again',
    upNodes: (count: number) => `how many nodes a new cluster gets (default: ${count})`,
    upEtcd: 'a version such as 3.6 or 3.6.18, or the path of an etcd; a missing version is downloaded',
    status: 'print the members and who leads; exits with 1 without a quorum',
    env: 'print the variables for etcdctl: eval "$(quorate env)"',
    shell: 'the syntax to print (default: that of $SHELL)',
    ls: 'list the local clusters and the saved connections',
    logs: 'print the log of a node',
    logsNode: 'leader, follower or the name of a node',
    follow: 'keep printing new lines',
    tail: 'begin with only the last lines',
    down: 'stop a local cluster',
    delete: 'delete it with its data',
    force: 'end a node even if its files were deleted, and it may have the last copy of some keys',
    name: 'the local cluster; not needed beside its quorate.yaml, or while only one runs',
    node: 'leader, follower or the name of a node',
    nodeToBringBack: 'the name of a node, or what it was: leader or follower',
    kill: 'kill a node, like a crash',
    pause: 'freeze a node, like a hung machine',
    resume: 'resume a paused node',
    stop: 'stop a node cleanly',
    start: 'start a node that was stopped or killed',
    'cut-off': 'cut all links of a node',
    split: 'split the nodes into groups that cannot reach each other',
    groups:
      'the nodes of each group, with commas; the rest forms one more (default: the smaller half against the larger one)',
    heal: 'heal all links',
    upSecurity: 'what protects the client ports of a new cluster (default: none)',
    anyCluster: 'Another cluster (ETCDCTL_* variables work, too):',
    connection: 'a saved connection or a local cluster',
    endpoints: 'the endpoints, with commas',
    cacert: 'the CA that signed the servers’ certificates',
    cert: 'the client certificate',
    key: 'the key of the client certificate',
    user: 'the user, with or without a password',
    password: 'the password; without it, the command asks',
    insecure: 'accept any server certificate',
    namespace: 'a prefix for every key',
    ssh: 'connect through [user@]host[:port] with the system’s ssh',
    proxy: 'connect through socks5://[user@]host:port or http://[user@]host:port',
    wholeNumber: 'It must be a whole number.',
  },

  choose: {
    none: 'There is no local cluster.',
    noneNext: 'Start one with “quorate up”.',
    unknown: (name: string) => `There is no local cluster “${name}”.`,
    unknownConnection: (name: string) => `There is no connection or local cluster “${name}”.`,
    noConnectionNext: 'Save a connection in the window, or give --endpoints.',
    choices: (names: readonly string[]) => `Choose one of these: ${list(names)}.`,
    several: (names: readonly string[]) => `Several clusters could be meant: ${list(names)}.`,
    notTheShells: (name: string) => `Using the local cluster “${name}”, not that of ETCDCTL_ENDPOINTS.`,
    severalNext: 'Name one with --name.',
    notRunning: (name: string) => `The cluster “${name}” is not running.`,
    startIt: (name: string) => `Start it with “quorate up --name ${typed(name)}”.`,
    noNode: (cluster: string, node: string) => `The cluster “${cluster}” has no node “${node}”.`,
    noLeader: (cluster: string) => `No node of “${cluster}” leads now.`,
    noFollower: (cluster: string) => `The cluster “${cluster}” has no follower that fits.`,
    noneDown: {
      start: (role: string) => `No node that is down was a ${role}.`,
      resume: (role: string) => `No paused node was a ${role}.`,
    },
    nameNode: (names: readonly string[]) => `Name a node instead: ${list(names)}.`,
    seeStatus: 'See “quorate status”.',
  },

  connection: {
    asking: (name: string) => `Asking ${name}…`,
    endpointsNext: 'Correct --endpoints or ETCDCTL_ENDPOINTS.',
    userInEndpoint: (endpoint: string) => `“${endpoint}” contains a user. Use --user instead.`,
    pair: 'A client certificate and its key go together.',
    pairNext: 'Give both --cert and --key.',
    namespace: 'The namespace is not a valid prefix.',
    namespaceNext: 'Give at most 1,000 characters, and write a backslash twice.',
    ssh: 'The value of --ssh is not an SSH host.',
    sshNext: 'Give [user@]host[:port], or an alias of ~/.ssh/config.',
    proxy: 'The value of --proxy is not the address of a proxy.',
    proxyNext:
      'Give socks5://[user@]host:port or http://[user@]host:port. The command asks for the password.',
    prompt: (user: string) => `Password of ${user}: `,
    noTerminal: (user: string) => `The password of “${user}” is needed, and there is no terminal to ask on.`,
    noPassword: (user: string) => `The password of “${user}” is needed.`,
    noPasswordNext: 'Give it with --password, or in ETCDCTL_PASSWORD.',
    secretPrompt: (what: string) => `Enter ${what}: `,
    noSecret: (what: string) => `This connection needs ${what}.`,
    noSecretNext: 'Run the command in a terminal, or enter it in the window and leave Quorate open.',
    secrets: {
      password: (host: string) => `the password for ${host}`,
      sshKey: (host: string) => `the passphrase of the SSH key for ${host}`,
      clientKey: 'the passphrase of the client key',
      sudo: 'the password for sudo',
    },
    trust: 'Give the CA that signed it with --cacert.',
    signIn: 'Give the right user with --user, and the command asks for the password.',
  },

  up: {
    starting: (name: string) => `Starting ${name}…`,
    isUp: (name: string, count: number, version: string) =>
      `${name} is up: ${nodes(count)} of etcd ${version}.`,
    endpoints: (endpoints: readonly string[]) => `Endpoints: ${endpoints.join(',')}`,
    otherSize: (name: string, has: number, wanted: number) =>
      `The cluster “${name}” exists and has ${nodes(has)}, not ${wanted}.`,
    otherSecurity: (name: string, has: string, wanted: string) =>
      `The cluster “${name}” exists and has the security “${has}”, not “${wanted}”.`,
    use: (name: string) => `To use etcdctl with it, run: eval "$(quorate env --name ${typed(name)})"`,
    runsUntil: (name: string) => `It runs until you run: quorate down --name ${typed(name)}`,
    portTaken: 'Free that port, or run “quorate open” and choose “Change ports…” in the node’s menu.',
    otherEtcd: (name: string, has: string, wanted: string) =>
      `The cluster “${name}” exists and runs etcd ${has}, not ${wanted}.`,
    otherNext: (name: string) =>
      `Leave the flag out, choose another --name, or delete it with “quorate down --delete --name ${typed(name)}”.`,
    badSize: (most: number) => `A cluster has 1 to ${most} nodes.`,
    badName: (most: number) => `A name has 1 to ${most} characters, and no slash or backslash.`,
    noRelease: (minor: string) =>
      `No etcd ${minor} is installed, and Quorate does not know its latest release.`,
    noReleaseNext: (offered: readonly string[]) =>
      `Give a whole version, such as ${offered.join(' or ')}, or the path of an etcd.`,
    noFile: (path: string) => `There is no etcd at ${path}.`,
    noFileNext: 'Give a version, or the path of an etcd or its folder.',
    orPath: 'To use an etcd that you have, give its path with --etcd.',
    downloading: (version: string, host: string) => `Downloading etcd ${version} from ${host}.`,
    stillRuns: (name: string) =>
      `“${name}” was not stopped, so its nodes may still run. To stop them, run “quorate down --name ${typed(name)}”.`,
    partlyRuns: (name: string, running: number) =>
      `“${name}” still has ${nodes(running)} running. To try again, run “quorate up --name ${typed(name)}”. To stop it, run “quorate down --name ${typed(name)}”.`,
    cancelled: 'The download was cancelled in the window.',
  },

  file: {
    building: (path: string) => `Building the cluster of ${path}…`,
    built: (name: string, path: string) => `Built ${name} from ${path}.`,
    rebuilt: (name: string, path: string) => `Deleted ${name}, and built it again from ${path}.`,
    changed: (path: string, name: string) =>
      `${path} or a file that it imports has changed since “${name}” was built. The cluster is left as it is. To delete its data and build it again, add --reset.`,
    nothingToReset: '--reset needs a cluster file, and this folder has no quorate.yaml.',
    nothingToResetNext: 'Name the file with --file.',
    notBuilt: (path: string) => `No cluster has been built from ${path}.`,
    notBuiltNext: 'Build it with “quorate up”, or name another cluster with --name.',
    theShells: (name: string) =>
      `Using “${name}” of ETCDCTL_ENDPOINTS, not the cluster of this folder’s file.`,
    notTheFiles: (name: string) =>
      `ETCDCTL_ENDPOINTS names “${name}”, which is not the cluster of this folder’s file.`,
  },

  down: {
    stopping: (name: string) => `Stopping ${name}…`,
    stopped: (name: string) => `Stopped ${name}. Its data is kept.`,
    deleted: (name: string) => `Deleted ${name} with its data.`,
    notTheShells: (name: string) => `ETCDCTL_ENDPOINTS names another cluster than “${name}”.`,
    nameIt: (name: string) => `To delete it, add “--name ${typed(name)}”.`,
    linkKept: (target: string) => `${target} was only linked, and is still there.`,
  },

  fallen: 'No node is running.',
  lastCopy: (names: readonly string[]) =>
    `The files of ${list(names)} were deleted, so the running process may have the last copy of some keys.`,
  lastCopyNext: 'Save them with “etcdctl snapshot save FILE”, then add --force.',

  fault: {
    kill: (node: string) => `Killed ${node}.`,
    pause: (node: string) => `Paused ${node}.`,
    resume: (node: string) => `Resumed ${node}.`,
    stop: (node: string) => `Stopped ${node}.`,
    start: (node: string) => `Started ${node}.`,
    'cut-off': (node: string) => `Cut off ${node}.`,
    isRunning: (node: string) => `${node} is running already.`,
    isNotRunning: (node: string) => `${node} is not running.`,
    isPaused: (node: string) => `${node} is paused already.`,
    isNotPaused: (node: string) => `${node} is not paused.`,
    healed: 'Healed all links.',
    nothingToHeal: 'No link was disturbed.',
    alone: (cluster: string) => `The cluster “${cluster}” has one node, and so no links.`,
    aloneNext: 'Start a larger one with “quorate up --nodes 3 --name NAME”.',
    twice: (node: string) => `${node} is in more than one group.`,
    oneGroup: 'A split needs at least two groups.',
    groupsNext: 'Name each node once at most, as in “quorate split n1,n2”.',
  },

  env: {
    noPassword: 'The password is not printed. etcdctl asks for it; in a script, set ETCDCTL_PASSWORD.',
    noEtcdctl: 'No etcdctl was found. Install one, or download etcd in the settings of the window.',
  },

  ls: {
    columns: ['Name', 'State', 'etcd', 'Endpoints'],
    running: (alive: number, total: number) => (alive === total ? 'running' : `${alive} of ${total} running`),
    stopped: 'stopped',
    remote: 'connection',
    unreadable: (folder: string) => `The cluster in ${folder} cannot be read. The window says why.`,
  },

  logs: { of: (node: string) => `The log of ${node}:` },
};
