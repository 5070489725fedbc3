/** The cluster of a connection: its members as a ring and as a table. */
export default {
  title: 'Cluster',
  loading: 'Loading clusters…',
  tabs: { label: 'Views of the cluster', overview: 'Overview' },
  unknown: 'Not known',
  unknownText: 'Quorate is not responding, so the members’ state is unknown.',

  proxied: {
    title: 'This connection goes through etcd’s gRPC proxy',
    text: 'The proxy looks like one member, but each answer may come from another. It reports no watch progress, so views may say “catching up” or “Not live” even when nothing is missing. If your role allows only one key, a watch that lags far can lose events. With --experimental-leasing-prefix, its cached answers look like a restore, and Quorate then stops renewing leases. To see the members, connect to their own addresses.',
    moreKeys: 'This may delete keys that you cannot see',
    namespace:
      'This connection goes through etcd’s gRPC proxy. With --namespace, it lists everybody’s leases but hides their keys outside the namespace. Those are not counted here.',
  },
  alarm: {
    noSpace:
      'The database of {members} has reached its quota (alarm NOSPACE) | The databases of {members} have reached their quota (alarm NOSPACE)',
    former: 'former member {member}',
    noSpaceText:
      'The cluster refuses writes, but allows reads and deletions while it has a leader. Free space in this order:',
    noSpaceTextOfOld:
      'The cluster refuses writes. Above its quota, etcd {version} also refuses Quorate’s guarded deletions, but “etcdctl del” works. Free space in this order:',
    hasRoom: 'The database has room again, but writes are still refused (alarm NOSPACE)',
    hasRoomText: '{space} Disarm the alarm to accept writes again.',
    compactStep: 'Discard old history. The current values stay.',
    keepLessStep: 'That freed too little. Compact again, and keep only the current values.',
    moreSpace: {
      local:
        'Then delete keys and repeat these steps, or stop the cluster and raise its quota in “Edit settings…”.',
      remote: 'Then delete keys and repeat these steps, or restart the members with a larger quota.',
    },
    inUse: '{inUse} in use.',
    inUseOf: '{inUse} of {quota} in use.',
    defragmentStep: 'Release the free space, one member at a time.',
    unreachedStep:
      'Defragment {members} as well, or the alarm may come back. Quorate can only defragment members that it reaches.',
    learnerStep:
      'Promote and defragment {members}, or remove {members} from the cluster. etcd cannot defragment a running learner, and a full one raises the alarm again.',
    unlistedStep:
      'Defragment each member at its own address, or the alarm may come back. This connection does not list the members, and a proxy passes the request to only one of them.',
    disarmStep:
      'Accept writes again. If there is still too little space, the next write raises the alarm again.',
    corruptFirst: 'Deal with the CORRUPT alarm above first. Disarming it ends both alarms.',
    disarm: 'Disarm alarms',
    disarmed: '1 alarm is disarmed | {n} alarms are disarmed',
    taken: 'Done',
    corrupt: 'The members disagree about the data (alarm CORRUPT, raised for {members})',
    corruptText:
      'The cluster refuses writes, reads may return wrong data, and no lease can end. If the leader’s data is wrong, etcd may name a healthy member, so compare all members before you replace one (etcdctl endpoint hashkv --cluster).',
    corruptOneVoter:
      'The cluster refuses writes. It has only one voting member, so there is no majority to compare with.',
    corruptUnnamed: 'The members disagree about the data (alarm CORRUPT)',
    corruptUnnamedText:
      'The cluster refuses writes, and etcd does not say whose data is wrong. Compare all members before you replace one (etcdctl endpoint hashkv --cluster).',
    thenDisarm: 'Then disarm the alarm.',
    corruptAlone: 'etcd reports that the data of {members} is damaged (alarm CORRUPT)',
    corruptAloneText:
      'The cluster refuses writes, and no other member has a copy of its data. Keep its data folder, and restore a snapshot. Disarm the alarm only if you trust the data.',
    disarmTitle: 'Disarm the alarms of “{name}”?',
    disarmText: 'This does not repair anything. A member that has wrong data will serve it to clients again.',
    corruptLeft:
      'That member is no longer in the cluster, but it may have been a healthy one, so check that the others agree. The cluster refuses writes until you disarm the alarm. If the cluster was recovered or restored from that member’s data, all members now have that data.',
    named: '{member}: {alarm}',
    hiddenText:
      'Connect to this cluster as root to see which member raised the alarm, and the steps that end it.',
  },

  hashes: {
    compare: 'Compare data',
    differs: 'The data of {others} differs from that of the majority ({majority}).',
    /** A new member copies the leader's data, so none with wrong data may lead meanwhile. */
    replace: {
      local:
        'Choose “Replace…” in its menu, then compare again. | Remove all of them from the cluster first, and add new nodes. Then compare again.',
      remote:
        'Remove it, delete its data folder, and add it again. Then compare again. | Remove all of them first, and add them again with empty data folders. Then compare again.',
    },
    noMajority: 'No majority is known to have the same data ({groups}).',
    someAgree: 'Only {members} could be compared. | {members} have the same data.',
    again:
      'The other voting members are behind or could not be asked. Compare again when they answer and have caught up.',
    choose: {
      local:
        'Quorate cannot tell whose data is right. Restore a snapshot, or stop the cluster and choose “Recover from one node…” with the node that you trust. Then disarm any alarm.',
      remote:
        'Quorate cannot tell whose data is right. Keep all data folders. Restore a snapshot, or rebuild the cluster from the member that you trust.',
    },
    allAgree:
      'All voting members have the same data at revision {revision}. Learners cannot be compared, so replace any that you doubt.',
    mixed:
      'The members run different versions of etcd, which can hash the same data differently. Compare again when they run the same one.',
  },

  diverged: {
    title: 'The members have different data',
    text: 'They have applied the same Raft entries, but their revisions differ: {revisions}. What you read depends on which member answers. Stop writing, save a snapshot of the member that you trust, and restore all members from that one file.',
    at: '{name} is at {revision}',
  },

  ring: {
    label: 'Nodes of {name}',
    term: 'term',
    noTerm: 'no term',
    vacant: {
      noQuorum: 'no quorum',
      none: 'no leader',
      noneKnown: 'no leader known',
      silent: 'leader silent',
      unknown: 'leader unknown',
    },
    behind: '{n} behind',
    cutFrom: 'Cut off from {names}',
    pullOn: 'Pull further to cut it off',
    drawOn: 'Draw a line between the nodes to split them',
    pulls: 'Release to cut {name} off',
    divides: 'Release to split: {sides}',
    node: '{name}, {role}, {term}, {state}',
    member: '{name}, {role}, {term}',
    nodeTerm: 'term {term}',
    index: 'index {index}',
    indexHint:
      'The index counts the entries of the Raft log, most of them writes. A member with the leader’s index has them all.',
    termHint: 'The term counts elections: it grows with every one, even those that nobody wins.',
    quorumHint:
      'A quorum is more than half of the members. Without one there is no leader, and writes are refused.',
    /** Before `inSync` and `behind`. */
    indexAnd: 'index {index} · ',
    inSync: 'in sync',
    /** Above a duration. */
    electedIn: 'elected in',
    noLeaderFor: 'no leader for',
    actions: 'Actions on {name}',
    menu: 'Actions on this member',
  },

  card: { lag: 'Lag', index: 'Index', size: 'Size', latency: 'Latency' },

  role: {
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    learner: 'learner',
    unlisted: 'not a member',
    paused: 'paused',
    cutoff: 'cut off',
    starting: 'starting',
    asking: 'asking…',
    untold: 'answers',
    proxy: 'proxy',
    silent: 'no answer',
    down: 'down',
    unknown: 'unknown',
    unstarted: 'not started',
  },

  roleHint: {
    leader: 'Replicates every write and sends heartbeats.',
    leaderAlone: 'Leads alone: the cluster has no other member to replicate to.',
    follower: 'Follows the leader and votes in elections.',
    candidate: 'Knows of no leader: it is waiting for an election or running in one.',
    learner: 'Receives the log but does not vote yet.',
    unlisted:
      'The cluster does not list the member that last answered here, so its data gets no updates. It was removed, or is left over from before a restore.',
    paused: 'Its process is paused (SIGSTOP), like a hung machine. To the others it is gone.',
    cutoff: 'Still thinks it leads, in a term that has ended.',
    starting: 'The process is running but has not answered yet.',
    asking: 'No answer yet.',
    untold:
      'It answers, but shows too little to tell its role. With authentication on, etcd shows its status only to users, and etcd 3.5 since 3.5.28 only to the role “root”.',
    proxy:
      'It passes each call to one of the members, and does not vote. Its figures are those of the member that answered last.',
    silent: 'It does not answer.',
    down: 'No process is running.',
    unknown:
      'The cluster lists it, but no endpoint of this connection is known to lead to it. It may be down.',
    unstarted: 'It was added to the cluster, and its etcd has not joined yet.',
  },

  state: {
    stopped: 'stopped',
    joining: 'joining…',
    starting: 'starting',
    up: 'up',
    unhealthy: 'unhealthy',
    paused: 'paused',
    stopping: 'stopping',
    exited: 'exited',
    exitedCode: 'exited ({code})',
    killed: 'killed',
    removed: 'removed',
    dataGone: 'data missing',
    crashed: 'crashed ({signal})',
    failed: 'failed',
  },

  detail: {
    label: 'Node {name}',
    show: 'Details',
    pid: 'Process',
    endpoint: 'Endpoint',
    peer: 'Peer port',
    member: 'Member ID',
    behind: 'Raft index',
    behindBy: '{index} ({n} behind the leader)',
    folder: 'Folder',
    answered: 'Last status',
  },

  /** Of a member: what can be copied, and what is said after. */
  copy: { endpoint: 'Copy endpoint', memberId: 'Copy member ID', folder: 'Copy folder path' },
  copied: { endpoint: 'Endpoint copied', memberId: 'Member ID copied', folder: 'Folder path copied' },

  table: {
    label: 'Member status',
    title: 'Members',
    copy: 'Copy table',
    copyText: 'As text',
    copyCsv: 'As CSV',
    copyTable: 'As etcdctl table',
    copyTableHint: 'etcdctl endpoint status -w table',
    copyJson: 'As JSON',
    copyJsonHint: 'etcdctl endpoint status -w json',
    copied: 'Member table copied',
    refresh: 'Refresh now',
    since: 'since etcd {version}',
    sinceHint: 'This server is too old to report this; etcd does since {version}',
    never: 'This member has not answered yet',
    collapse: 'Hide the members',
    expand: 'Show the members',
    empty: 'No member has answered yet.',
    yes: 'yes',
    no: 'no',
  },

  /** A figure that a member reports and that cannot be true. */
  figure: {
    unknown: 'unknown',
    noQuota: 'none',
    noQuotaHint: 'The quota is switched off: the database may grow without a limit',
  },

  /** Of a member whose process runs elsewhere. */
  health: {
    answers: 'healthy',
    stalled: 'stalled',
    stalledHint: 'It answers, but has received nothing from the leader for several seconds.',
    silent: 'no answer',
    asOf: '{word}, last status {at}',
  },

  column: {
    name: 'Name',
    role: 'Role',
    health: 'Health',
    errors: 'Errors',
    endpoint: 'Endpoint',
    id: 'ID',
    version: 'Version',
    storageVersion: 'Storage version',
    dbSize: 'DB size',
    inUse: 'In use',
    notInUse: 'Not in use',
    quota: 'Quota',
    raftTerm: 'Raft term',
    raftIndex: 'Raft index',
    appliedIndex: 'Applied index',
    downgradeTarget: 'Downgrade target',
    downgradeEnabled: 'Downgrade enabled',
    roundTrip: 'Round trip',
  },

  columnHint: {
    endpoint: 'The client URL that was asked. Each member answers for itself.',
    id: 'The member’s 64-bit ID, in hex as etcdctl prints it.',
    name: 'The member’s name in the member list.',
    version: 'The etcd version of this member.',
    storageVersion: 'The version of the on-disk format. It decides which servers can read the data.',
    dbSize: 'Size of the database file on disk. Deleting keys does not shrink it; defragmenting does.',
    inUse: 'Space in the database file that holds data.',
    notInUse: 'Share of the file that holds no data. Defragmenting gives it back.',
    quota: 'Database size at which the member raises the NOSPACE alarm and writes are refused.',
    role: 'What the member does: leads, follows, or learns without voting.',
    health: 'Whether the member is up. If it does not answer, the other columns show its last answer.',
    raftTerm: 'Counts elections: it grows with every one, even those that nobody wins.',
    raftIndex: 'Index of the last entry that this member knows to be committed.',
    appliedIndex: 'Index of the last entry that this member has applied to its data.',
    errors: 'Problems that the member reports: alarms, or having no leader.',
    downgradeTarget: 'The version that a downgrade in progress leads to.',
    downgradeEnabled: 'Whether a downgrade of the cluster is in progress.',
    roundTrip: 'How long the latest answer took, from the call to the reply.',
  },

  stage: {
    present: 'Present',
    presentHint: 'Fills the screen with the ring and its story, in large type (F11)',
    leave: 'End presentation',
    link: 'Copy audience link',
    linkHint:
      'Whoever has it can watch your local clusters until Quorate ends, but cannot change them or read their keys.',
    copied: 'Link copied.',
    copiedNear: 'Link copied. It works on this machine. For other devices, start Quorate with --host.',
    audience: 'Quorate presentation',
    viewOnly: 'View only',
    loading: 'Loading the presentation…',
    waiting: 'Waiting for the presenter',
    waitingText: 'The cluster appears here as soon as it is presented.',
    lost: 'The presenter’s Quorate does not answer',
    lostText: 'This page keeps trying. If Quorate was restarted, ask for a new link.',
  },
  command: {
    refresh: 'Refresh member status',
    copyText: 'Copy member table as text',
    copyCsv: 'Copy member table as CSV',
    copyTable: 'Copy member table as etcdctl table',
    copyJson: 'Copy member table as JSON',
  },
};
