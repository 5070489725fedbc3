/** The ways back for a cluster that has lost too many nodes. */
export default {
  stops: 'All nodes are stopped.',
  join: 'The others join again as new members and copy its data. What all of them had is kept in a folder beside it.',
  safe: 'If the first node does not start, every node gets its data back.',
  progress: '{up} of {n} nodes are members and up',

  /** Below the story, once a majority is lost. */
  lost: {
    label: 'Ways back',
    text: 'Nodes that start again bring the cluster back without any loss. If their data is gone for good:',
  },

  node: {
    title: 'Recover {name} from one node',
    first:
      'Start the nodes that are down first: as soon as a majority is up, the cluster goes on and nothing is lost. This is for when they are lost for good.',
    from: 'The node whose data is kept',
    index: 'has entries up to {index}',
    lastIndex: 'does not run; had entries up to {index}',
    unknown: 'its last entry is not known',
    begins: '{node} begins a new cluster with its data, as the only member.',
    lost: 'Writes that {node} did not have are no longer in the cluster, even if they were acknowledged. If it crashed, its last 100 ms of writes may be missing, too.',
    submit: 'Recover from {node}',
    notNeeded: 'Not needed: the cluster has a quorum',
  },

  snapshot: {
    title: 'Restore a snapshot into {name}',
    first: 'The keys of the file replace all keys of the cluster.',
    file: 'Snapshot file',
    fileHint:
      'Written by “etcdctl snapshot save”, or the file member/snap/db in the data folder of a node that is stopped.',
    look: 'Read the file',
    holds: '{n} key at revision {revision} | {n} keys at revision {revision}',
    needs: 'Its data needs etcd {version} or later.',
    begins: 'One node begins a new cluster with the data of the file, as the only member.',
    lost: 'Writes after revision {revision} are no longer in the cluster, even if they were acknowledged.',
    lostUpTo:
      'Writes after revision {revision} are no longer in the cluster, even if they were acknowledged. It was at revision {last}.',
    goesBack:
      'Revisions continue after {revision}. Restart clients that watch keys: they would miss changes without a word.',
    hasAuth:
      'Authentication is on in this file. The other nodes cannot join until you open a terminal and type: etcdctl --user root auth disable. Then start them.',
    submit: 'Replace all keys',
  },
};
