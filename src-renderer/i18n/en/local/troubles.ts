/** Of what can be the matter with a node: what happened, and what to do next. */
export default {
  'port-taken': {
    what: 'A port it needs is in use by another program.',
    next: 'Stop that program, then start the node again.',
  },
  'data-folder-in-use': {
    what: 'Another etcd process is using its data folder.',
    next: 'End that process, then start the node again.',
  },
  'data-corrupt': {
    what: 'Its data folder is damaged: etcd cannot read it.',
    next: 'Choose “Replace…” in its menu: it joins again and copies the data from the others. If they cannot form a quorum, choose “Recover from one node…” in the cluster’s menu.',
    nextAlone:
      'Choose “Restore a snapshot…” in the cluster’s menu. It also offers the node’s database, which may still be intact. Or move the folder away, and put a backup of it in its place.',
  },
  'data-refused': {
    what: 'The system does not let etcd use one of its files.',
    next: 'Check that your user owns the files in its folder and can write to them, then start the node again.',
  },
  'memory-refused': {
    what: 'etcd could not map its database into memory. It asks for as much as its quota.',
    next: 'Lower the quota in the cluster’s menu: “Edit settings…”. Otherwise free some memory, or raise its limit.',
  },
  'data-older': {
    what: 'Its data is older than what it had promised to the others: an older copy of its folder is in place.',
    next: 'Put the newer folder back if you have it. Otherwise choose “Replace…” in its menu: it joins again and copies the data from the others. If they cannot form a quorum, choose “Recover from one node…” in the cluster’s menu.',
  },
  'data-gone': {
    what: 'Its data folder, or a part of it, was deleted or replaced while it was running. Its data may be lost when it ends.',
    next: 'If you need its data, save a snapshot before it ends: etcdctl snapshot save FILE. Then choose “Replace…” in its menu. If the other nodes cannot form a quorum, recover from one of them or restore the snapshot instead.',
    nextAlone:
      'If you need its data, save a snapshot before it ends: etcdctl snapshot save FILE. Then choose “Restore a snapshot…” in the cluster’s menu: once the node has ended, it may not start again without one.',
  },
  'binary-missing': {
    what: 'The etcd binary it runs with no longer exists.',
    next: 'Put it back, or choose another one in the cluster’s menu: “Upgrade etcd…”.',
  },
  'binary-too-old': {
    what: 'The etcd binary is too old for this data or these flags.',
    next: 'Choose a newer one in the cluster’s menu: “Upgrade etcd…”.',
  },
  'disk-full': {
    what: 'The disk is full: etcd could not write.',
    next: 'Free some space, then start the node again.',
  },
  'disk-failed': {
    what: 'Its disk refused a write, so etcd exited: it never confirms what it could not save.',
    next: 'Check the disk, then start the node again. If you made the disk fail in Quorate, it works again after a start.',
  },
  'flag-unknown': {
    what: 'etcd refuses a setting or an extra flag: this version does not know it, or its value is wrong.',
    next: 'Correct or remove it in the cluster’s menu: “Edit settings…”.',
  },
  'already-bootstrapped': {
    what: 'The cluster knows this member, but its data is gone: there is no write-ahead log in its data folder (member/wal).',
    next: 'Put the data back. If it is lost, choose “Replace…” in its menu: it joins again and copies the data from the others.',
  },
  'removed-from-cluster': {
    what: 'This member was removed from the cluster.',
    next: 'It cannot join again with this data. To bring it back, choose “Replace…” in its menu. If you have added it again with etcdctl, delete its data under “Damage its data…” and start it.',
  },
  'version-mismatch': {
    what: 'Its version of etcd does not fit the cluster or the data.',
    next: 'Stop the cluster, then choose the etcd that wrote its data in the cluster’s menu: “Upgrade etcd…”.',
  },
  'v2-keys': {
    what: 'Its data has keys of the old v2 API, and etcd 3.6 and later do not start with them.',
    next: 'Go back to etcd 3.5 in the cluster’s menu: “Upgrade etcd…”. To update without the v2 keys, save a snapshot with 3.5 and restore it first: it has only the v3 keys.',
  },
  'members-unreadable': {
    what: 'etcd cannot replay the membership changes in its log. With 3.6, that can happen after a change of --max-learners, or after a member took another member’s former peer port.',
    next: 'If you changed that flag, change it back. Otherwise choose “Restore a snapshot…” in the cluster’s menu, and pick the node database with the highest index.',
  },
  'downgrade-enabled': {
    what: 'etcd 3.5 does not start while a downgrade to 3.4 is enabled.',
    next: 'Stop the cluster and start it with etcd 3.6 (“Upgrade etcd…” in its menu). Then open a terminal and type: etcdctl downgrade cancel',
  },
  'relay-port-taken': {
    what: 'Another program is using one of its ports, so clients or the other nodes cannot reach it.',
    next: 'End that program. Quorate then takes the port back by itself.',
  },
  'no-answer': {
    what: 'The process is running but does not answer.',
    next: 'It may be overloaded or still starting. Check its log and any settings that you changed, and restart it if this lasts. If the other nodes were rolled back to older data, it cannot catch up. Then choose “Replace…”, which discards the writes that only this node has.',
  },
  stalled: {
    what: 'It answers, but has received nothing from its leader for several seconds. It does not count towards the quorum.',
    next: 'It may be cut off, or still be receiving a snapshot. If the other nodes were rolled back to older data, it cannot catch up. Then choose “Replace…”, which discards the writes that only this node has.',
  },
  'no-leader': {
    what: 'It knows of no leader, so it cannot write or read reliably.',
    next: 'With a quorum up, the nodes elect one on their own. Start or resume any that are down, and heal any cut links. If there are none, the nodes may still be starting, so check their logs.',
  },
  'alarm-nospace': {
    what: 'The cluster refuses writes, because a database reached its quota (alarm NOSPACE).',
    next: 'If it is still full, free space or raise the quota. Then disarm the alarm: etcdctl alarm disarm',
  },
  'alarm-corrupt': {
    what: 'The members disagree about the data (alarm CORRUPT): the cluster refuses writes, and reads may return wrong data.',
    next: 'Follow the steps in the alarm’s banner. The member that differs may be another one, or already gone.',
  },
  other: { what: 'etcd exited with an error.', next: 'The last lines of its log say why.' },
};
