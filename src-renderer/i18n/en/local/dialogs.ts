/** The dialogs that create, change and delete a cluster. */
export default {
  create: {
    title: 'New cluster',
    submit: 'Create',
    name: 'Name',
    size: 'Nodes',
    other: 'Other',
    otherSize: 'Number of nodes',
    etcd: 'etcd',
    source: { settings: 'from Settings', app: 'downloaded', path: 'on PATH' },
    unusable: 'cannot be used',
    download: 'Download another version…',
    advanced: 'Advanced',
    heartbeat: 'Heartbeat',
    election: 'Election timeout',
    electionHint: 'At least five heartbeats: {min} ms',
    electionShort: 'etcd requires at least five heartbeats: make it {min} ms or more.',
    quota: 'Database quota',
    quotaHint: 'Leave empty for etcd’s default, 2 GiB',
    quotaUnit: 'Unit of the quota',
    snapshot: 'Snapshot after',
    snapshotUnit: 'entries',
    snapshotHint: 'Leave empty for the version’s default',
    compaction: 'Auto-compaction',
    compactionMode: { off: 'Off', periodic: 'By time', revision: 'By revisions' },
    compactionKeep: 'Keep',
    compactionHint: { periodic: 'A time such as 1h or 30m', revision: 'A number of revisions such as 1000' },
    flags: 'Extra flags',
    flagsHint:
      'One per line, as --name=value. etcd’s HTTP gateway is off, because every web page could read and write through it; --enable-grpc-gateway=true turns it on. --enable-v2 lets web pages in, too.',
    firstPort: 'First port',
    firstPortHint: 'Leave empty to pick {n} free ports',
    range: 'Type a whole number from {min} to {max}.',
    retention: {
      periodic: 'Type a time such as 1h or 30m.',
      revision: 'Type a number of revisions such as 1000.',
    },
    nameEmpty: 'Type a name of 1 to 60 characters.',
    nameSigns: 'A name cannot contain / or \\.',
  },

  rename: { title: 'Rename {name}', name: 'New name', submit: 'Rename' },

  duplicate: {
    title: 'Duplicate {name}',
    text: 'Creates a cluster with the same settings and no data, and starts it.',
    name: 'Name of the new cluster',
    submit: 'Duplicate',
    suggestion: '{name} copy',
  },

  tuning: {
    title: 'Settings of {name}',
    text: 'All nodes get them at the next start.',
    submit: 'Save',
    overQuota: 'With this quota, etcd will refuse writes',
    overQuotaText:
      'The database of {node} is already {size}, but the quota is {quota}. Choose a larger quota.',
  },
  etcd: {
    title: 'Change the etcd of {name}',
    text: 'Its nodes use it from their next start; their data is kept. You can go back until they have run with it.',
    previous: 'used before',
    noOther: 'No other etcd is installed. Install the one that you want first.',
    install: 'Install another version…',
    submit: 'Change',
    done: '{name} uses etcd {version} from its next start',
    advised: 'First to {first} or a later patch, if you can',
    advisedWhy:
      'The data was written by etcd {written}. etcd advises this step before {version}: without it, members that were removed long ago can come back.',
    snapshots:
      'The first run takes Raft snapshots all the time, which slows writes until the nodes restart. Without a snapshot, early releases of etcd 3.7 could not start with this data later.',
    final: 'Once all nodes have run with it, etcd has no downgrade to {from}.',
    writeFirst: 'If you added a member with etcdctl, write a key first. Otherwise that member can be lost.',
    panics: 'etcd {version} can panic on data that began with 3.5. Prefer 3.7.5 or later.',
    v2: 'etcd {version} does not start with v2 keys',
    v2Why:
      'The v2 API is enabled in this cluster. If you wrote keys with it, keep the current etcd. To update without the v2 keys, save a snapshot and restore it first: it has only the v3 keys.',
    flags: 'etcd {version} does not know some of the extra flags',
    flagsBack:
      'Going back to etcd {version} also restores the flags that it ran with. Any later changes to the flags are lost.',
    flagTo: '{from} becomes {to}',
    flagGone: '{from} is removed, because this version refuses it',
    notYet: 'Start all nodes of {name} to finish the change to etcd {version}',
    outside:
      'Members outside Quorate must run etcd {version} too before the change can finish. Update them, or remove them with “etcdctl member remove”.',
    replaceFirst: 'Start {name} and choose “Replace…” on {nodes} to finish the change to etcd {version}',
    failed: '{name} does not run with etcd {version}',
    backText: 'The cluster last ran well with etcd {before}, which can still read its data.',
    downgrading:
      'A downgrade is still enabled. After the start, open a terminal and type: etcdctl downgrade cancel.',
    back: 'Back to etcd {before}',
    backDone: '{name} uses etcd {before} again. You can start it now.',
  },

  remove: {
    title: 'Delete {name}?',
    text: 'This stops its nodes and permanently deletes all of their data: {n} node in this folder. | This stops its nodes and permanently deletes all of their data: {n} nodes in this folder.',
    linked:
      'What this link leads to is not deleted; only the link is: | What these links lead to is not deleted; only the links are:',
    type: 'Type {name} to confirm',
    submit: 'Delete cluster and data',
  },
};
