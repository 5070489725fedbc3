/** The ways back for a cluster that has lost too many nodes. */
export default {
  stops:
    'All nodes stop. If you added a member with etcdctl, stop it yourself: it will not be in the new cluster, and would keep serving old data.',
  join: 'The others join as new members and copy its data.',
  rejoins:
    '{nodes} was removed from the cluster, and becomes a member again. | {nodes} were removed from the cluster, and become members again.',
  also: 'Recent versions of etcd raise the revision by a billion and compact the history, which can double the database’s size. Quorate stops renewing this cluster’s leases, and drops changes that wait for a leader. A workload ends when it notices the new cluster, and may write a few of its keys first.',
  v2: 'The v2 API is enabled on this cluster. Only v3 keys go into the new cluster, so save any v2 keys first.',
  safe: 'Each node’s old data is kept beside its new data. If the first node does not start, every node gets its data back.',
  unsafe:
    'The data of {nodes} was deleted or replaced, so Quorate cannot keep it or put it back. To save the keys first, open a node’s terminal and type etcdctl snapshot save FILE.',
  progress: '{up} of {n} nodes are members and up',

  /** Below the story, once a majority is lost. */
  lost: {
    label: 'Ways back',
    text: 'If the nodes still have their latest data, start them again. If not:',
    lacksData: 'Too few voting nodes have usable data. To bring the cluster back:',
  },

  inPart: 'The data is back, but nodes are missing',
  undone: {
    title: '{name} was not restored',
    text: 'The restore or recovery did not finish, so every node has its old data back. Start the cluster as it was, or try again. If Quorate was killed, anything written since then is only in a node’s folder “data-…-undone”.',
  },

  node: {
    title: 'Recover {name} from one node',
    first:
      'Use this only if the other nodes are gone for good. If you can start a majority again with its latest data, the cluster continues and nothing is lost.',
    from: 'Keep the data of',
    reading: 'reading its data…',
    index: 'has saved entries up to {index}',
    removed: 'removed from the cluster; has none of the later writes',
    notJoined: 'has not finished joining; may lack some or all keys',
    lastIndex: 'not running; has saved entries up to {index}',
    revision: '{hint}, at revision {revision}',
    leastRevision: '{hint}, at revision {revision} or later',
    portTaken: 'port {port} was in use at its last start; {hint}',
    damaged: 'data damaged',
    corrupt: 'named by the CORRUPT alarm',
    disputed:
      'The nodes disagree about the data, and the alarm may name a healthy one. Choose one that you trust. While the nodes run, “Compare data” shows which of them agree.',
    mixed:
      'The nodes have data from different clusters, so their entries cannot be compared. Choose the one whose keys you want.',
    forked:
      'The nodes have different histories, as when some of them went back to older data. Each may have writes that another lacks. Choose the one whose keys you want.',
    quorumBack: 'The cluster has a quorum again',
    quorumBackText: 'It does not need a recovery, which could lose acknowledged writes.',
    unknown: 'last entry unknown',
    maybeBehind: '{node} may be behind {ahead}. Any writes that it lacks would be lost.',
    behind: '{node} has saved fewer entries than {ahead}. Choose {ahead} to keep more writes.',
    copy: 'You copied the data of {node} at {at}. That copy may have more writes. To use it, choose “Restore a snapshot…” in the cluster’s menu.',
    cutOff: 'cut off; {hint}',
    paused: 'paused; {hint}',
    learner: 'learner; {hint}',
    becomesVoter:
      '{node} is a learner. The recovery makes it the only voter. | {node} is a learner. The recovery makes it a voter, so the cluster will have {n} voters.',
    choose:
      'Quorate does not know which node has the most entries. Choose one that was up when the cluster last had a leader.',
    hasAuth: 'Authentication is on. The other nodes cannot join until you sign in as root. Then start them.',
    isDowngrading:
      'A downgrade is under way. The other nodes cannot join until you open a terminal and type: etcdctl downgrade cancel. Then start them.',
    hasAlarm: 'An alarm is active. If the recovered cluster keeps it, writes fail until you disarm it.',
    submitNone: 'Recover',
    begins: '{node} starts a new cluster with its data, as the only member.',
    lost: 'Writes that {node} did not have are no longer in the cluster, even if they were acknowledged. If it crashed, its very last writes may be missing, too.',
    submit: 'Recover from {node}',
    notNeeded: 'Not needed: the cluster has a quorum',
  },

  database: {
    label: 'Or a node’s database',
    choose: 'Choose…',
    hint: 'It works without the write-ahead log, but may lack the last writes. A folder with a date has the data from before a restore or recovery, and “data-copy” is a copy that you made.',
    index: '{at}, index {index}',
  },

  snapshot: {
    title: 'Restore a snapshot into {name}',
    first: 'The snapshot replaces all keys in the cluster.',
    file: 'Snapshot file',
    fileHint:
      'Written by “etcdctl snapshot save”, or the file member/snap/db in the data folder of a stopped node.',
    look: 'Read the file',
    holds: '{n} key at revision {revision} | {n} keys at revision {revision}',
    uncounted: 'Revision {revision}. There were too many keys to count.',
    needs: 'Its data needs etcd {version} or later.',
    begins: 'One node starts a new cluster with the snapshot’s data, as the only member.',
    lost: 'The cluster loses every write that is not in this file, even if it was acknowledged.',
    lostUpTo:
      'The cluster loses every write that is not in this file, even if it was acknowledged. It has reached at least revision {last}.',
    isDowngrading:
      'This file was saved during a downgrade. The other nodes cannot join until you open a terminal and type: etcdctl downgrade cancel. Then start them.',
    goesBack:
      'Revisions continue after {revision}. Restart clients that watch keys: they would silently miss changes.',
    noChecksum: 'This file has no checksum, so damaged keys or values would go unnoticed.',
    hasAuth:
      'Authentication is on in this file. Unless Quorate has the password that root has in it, sign in afterwards and start the other nodes.',
    hasAlarm: 'This file was saved during an alarm. The restored cluster refuses writes until you disarm it.',
    isTooLarge:
      'Its database is {size}, but the cluster’s quota is {quota}, so etcd will refuse writes. To raise the quota, stop the cluster and choose “Edit settings…”.',
    mayOutgrow:
      'Its database is {size} and can double during the restore, but the cluster’s quota is {quota}. If etcd then refuses writes, follow the steps in the alarm’s banner.',
    submit: 'Replace all keys',
  },
};
