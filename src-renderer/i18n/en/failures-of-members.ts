/** Failures of nodes, and of the members that they are. */
export default {
  DRILL_NO_TARGET: {
    what: 'No node is “{target}” at this step of the drill.',
    next: 'If nodes were stopped meanwhile, run the drill again. Otherwise change the step, or use more nodes.',
  },
  DRILL_NOT_READY: {
    what: 'The cluster “{name}” did not become healthy and reachable within a minute.',
    next: 'Check its logs, then close the drill and run it again.',
  },
  DRILL_FILL_LIMIT: {
    what: 'The database is not full yet, and a drill writes at most {mib} MiB to fill it.',
    next: 'Give the drill a smaller quota, or fill the database less often.',
  },
  PREFIX_TOO_LARGE: {
    what: 'This view takes at most {keys} keys or {kib} KiB under a prefix, and no key name above {keyKib} KiB.',
    next: 'Open a longer prefix, or browse and edit it under Keys.',
  },
  SCHEMA_TOO_COMPLEX: {
    what: 'The schema is too complex to check these settings, so nothing was saved.',
    next: 'Simplify the schema or remove it.',
  },
  SCHEMA_UNUSABLE: {
    what: 'The schema cannot be used, so nothing was saved: {detail}',
    next: 'Correct the schema or remove it.',
  },
  REGEX_INVALID: {
    what: 'The regular expression is not valid: {detail}.',
    next: 'Correct it, or choose “Contains” to search for the text as it is.',
  },
  REGEX_TOO_SLOW: {
    what: 'The pattern took too long and was stopped after {seconds} s.',
    next: 'Avoid a repetition inside a repetition, such as (a+)+, and leave out a leading .*.',
  },
  SCAN_COMPACTED: {
    what: 'The cluster compacted the revision that Quorate was reading.',
    next: 'Try again. If it happens again, choose a longer prefix.',
  },
  HISTORY_UNSTEADY: {
    what: 'The keys cannot be listed, because the cluster’s history keeps changing.',
    next: 'Check whether a load balancer leads to several clusters. Quorate keeps trying.',
  },
  TOO_MANY_BOOKMARKS: {
    what: 'A connection can have {limit} bookmarks and saved searches.',
    next: 'Remove one that you no longer need.',
  },
  NO_CLIENT: {
    what: 'No client of the playground can do that right now.',
    next: 'Start, resume or reconnect a client, and try again.',
  },
  TOO_MANY_CLIENTS: {
    what: 'A playground can have {limit} clients at most.',
    next: 'Stop one and remove it first.',
  },
  VIEW_ONLY: { what: 'This link only lets you watch.', next: 'Ask the presenter to do it.' },
  NODE_NOT_RUNNING: {
    what: 'Node {node} has no running process.',
    next: 'Start the node first.',
  },
  DISK_FAULT_IMPOSSIBLE: {
    what: 'A failing disk cannot be simulated on this machine.',
    next: 'It needs Linux and prlimit from util-linux. “Delete data” simulates a lost disk.',
  },
  NODE_NOT_ENDED: {
    what: 'Node {node} was killed, but process {pid} is still there.',
    next: 'Its disk may hang. Try again when the disk responds. Its data is unchanged.',
  },
  NODE_DATA_IN_USE: {
    what: 'The data of node {node} is in use by another program (process {pid}): {path}.',
    next: 'End that process, then try again. Two etcd processes on one data folder would destroy it.',
  },
  CLUSTER_COPY_RUNS: {
    what: 'A copy of this cluster is running from another folder (process {pid}).',
    next: 'Stop that copy first. Both have the same IDs, so they would damage each other’s data.',
  },
  NODE_DATA_OF_OTHER: {
    what: 'Node {node} has the data of {other} in its folder: {path}. Starting it would damage the cluster.',
    next: 'Put each node’s own data back. If the data of {node} is lost, move this folder away and start the node to see how to replace it.',
  },
  NODE_DATA_OF_OTHER_CLUSTER: {
    what: 'The data of node {node} belongs to another cluster: {path}.',
    next: 'Put the node’s own data back and start it, or choose “Replace…” in its menu.',
  },
  NODE_DATA_MIXED: {
    what: '{node} and {other} have data from different clusters, perhaps from before and after a restore. Either may have the newer keys.',
    next: 'Stop the cluster, and choose “Recover from one node…” with the node whose keys you want. All old data is kept.',
  },
  NODE_DATA_GONE: {
    what: 'The data of node {node} is gone: {path} is missing or empty.',
    next: 'Put the data back (is its disk mounted?), or choose “Restore a snapshot…” in the cluster’s menu. Without a snapshot or a leftover database, the keys are lost: delete or duplicate the cluster.',
    nextFew:
      'Too few members have data for a quorum. Put the data back (is its disk mounted?), or choose “Recover from one node…” in the cluster’s menu.',
    nextQuorum:
      'Put the data back (is its disk mounted?), or choose “Replace…” in the node’s menu to copy it from the others.',
  },
  RESTARTS_HALTED: {
    what: '{node} is not up after its restart, so the remaining nodes were not restarted.',
    next: 'Select {node} to see why. Restart the others when it is up again.',
  },
  NODE_NOT_JOINED: {
    what: 'No other voting member is up and knows a leader, so the membership of {node} cannot be changed.',
    next: 'Start or resume the other nodes, then try again. If they cannot form a quorum, choose “Recover from one node…” in the cluster’s menu.',
  },
  JOIN_UNCONFIRMED: {
    what: 'The cluster did not confirm that it added {node}. It may still do so.',
    next: 'When the cluster has a leader, start {node} to finish the join, or remove it.',
  },
  REMOVAL_UNCONFIRMED: {
    what: 'The cluster did not confirm that it removed {node}. It may still do so. No data was deleted.',
    next: 'Try again when the cluster has a leader. To bring a removed {node} back, choose “Replace…” in its menu.',
  },
  NODE_STILL_MOVING: {
    what: 'The members do not know the new ports of {node} yet. Moving another node now could split them for good.',
    next: 'Start the cluster, and try again when {node} is up. If it is a learner and already up, choose “Replace…”. If most nodes cannot start, free their ports or choose “Recover from one node…”.',
  },
  PEER_PORT_USED_BEFORE: {
    what: 'Port {port} was the peer port of {node}. If another member took it, etcd 3.6 could fail to start later.',
    next: 'Choose another port.',
  },
  MEMBERS_NEED_USER: {
    what: 'The cluster has authentication on, so only its user root may change its members.',
    next: 'Sign in as root, then try again.',
  },
  RECOVERY_NOT_NEEDED: {
    what: 'The cluster has a quorum again, so nothing was changed.',
    next: 'A recovery could lose acknowledged writes. If you still want one, stop the cluster first.',
  },
  RECOVERY_UNDONE: {
    what: '{node} did not come up with this data. All nodes are stopped, and each has its old data back.',
    next: 'See the log of {node}. Try another node or snapshot, or start the cluster as it was. If a write-ahead log is damaged, “Restore a snapshot…” can use that node’s database alone.',
  },
  RECOVERED_ALONE: {
    what: '{node} now runs the new cluster, but the other nodes cannot join it while authentication is on.',
    next: 'Sign in as root, then start the cluster so that the other nodes join.',
  },
  RECOVERED_IN_PART: {
    what: '{node} has the data of the new cluster, but not all nodes could join it.',
    next: 'Press “Start stopped nodes” in the Cluster area.',
  },
  NODE_NO_DATA_YET: {
    what: '{node} has not joined the cluster yet, so it has no data.',
    next: 'Choose another node, or start the cluster so that {node} can join.',
  },
  RECOVERY_STOPPED: {
    what: '{node} has the data of the new cluster, but the cluster was stopped before all nodes had joined.',
    next: 'They join when you start the cluster.',
  },
  REPLACED_IN_PART: {
    what: '{node} was removed and its data was deleted, but it could not join again. {because}',
    next: 'The other nodes still have all keys. Start {node} to try again.',
  },
  ONLY_VOTER: {
    what: '{node} is the only node with a vote, so it cannot leave the cluster.',
    next: 'First choose “Promote to voting member” in a learner’s menu. If {node} is lost for good, choose “Recover from one node…” in the cluster’s menu.',
  },
  LAST_COPY: {
    what: 'The other voting nodes have lost their data, so {node} must keep its copy. Nothing was changed.',
    next: 'Save a snapshot while the cluster still runs. Then restore it, or choose “Recover from one node…” in the cluster’s menu.',
  },
  QUORUM_NEEDS_NODE: {
    what: 'The cluster needs {node}: a quorum takes {needed} healthy voters, and only {left} would be left.',
    next: 'First start, resume or remove the nodes that are down, and heal the links. If most are lost for good, stop the cluster and choose “Recover from one node…”.',
  },
  NODE_PORT_TAKEN: {
    what: 'Port {port} of node {node} is in use by another program.',
    byProcess: 'Port {port} of node {node} is in use by another program (process {pid}).',
    byCluster: 'Port {port} of node {node} also belongs to the cluster “{by}”.',
    next: 'End that program, or use “Change ports…” on the node. Then start it again.',
    nextCluster: 'Stop that cluster first. To run both, use “Change ports…” on each of its nodes.',
  },
  MEMBERS_NOT_CONNECTED: {
    what: 'etcd changes its members only while they have been connected to each other for 5 seconds.',
    next: 'Start the nodes that are down, or remove them, and heal the links. Then try again.',
  },
  MEMBER_ELSEWHERE_AWAY: {
    what: 'etcd refuses to change its members while too few are connected. The member {member} at {url} is not, and Quorate does not run it.',
    next: 'Start it where it runs, or remove it with “etcdctl member remove {member}”. Then try again.',
  },
  DOWNGRADE_ENABLED: {
    what: 'The cluster is being downgraded to etcd {target}, so no newer node can join.',
    next: 'Finish the downgrade with “Upgrade etcd…”, or run “etcdctl downgrade cancel” in its terminal. Then try again.',
  },
  TOO_MANY_LEARNERS: {
    what: 'The cluster has no room for another learner (--max-learners, 1 by default).',
    next: 'Promote or remove the learner. If it is not one of the nodes, use “etcdctl member list” and “etcdctl member remove ID”.',
  },
  VOTER_JOINS_FIRST: {
    what: 'If {node} joined now, {voter} could not: every node joins as a learner, and etcd has room for only one more.',
    next: 'Start {voter} first, or remove it from the cluster. Then start {node}.',
  },
  LEARNER_LIMIT_TOO_LOW: {
    what: 'This cluster needs a learner limit of at least {learners}, counting joining nodes and earlier learners in its Raft log.',
    next: 'Stop the cluster, and set the extra flag --max-learners={learners} under “Edit settings…”.',
  },
  LEARNER_BEHIND: {
    what: 'The learner has not caught up with the leader yet.',
    next: 'Wait a moment, then promote it again.',
  },
  MEMBER_NOT_FOUND: {
    what: 'The cluster has no member {member}.',
    next: 'It may have been removed meanwhile. Check the members under Cluster.',
  },
  NO_VOTER_ANSWERS: {
    what: 'No endpoint leads to a voting member that knows a leader, so nothing was changed.',
    next: 'Try again when the cluster has a leader, or add the endpoint of a voting member.',
  },
  LEADER_NOT_ASKED: {
    what: 'Only the leader can hand over, and this connection does not reach {member}.',
    next: 'Choose “Add their endpoints…” under Cluster, then try again.',
  },
  QUORUM_NEEDS_MEMBER: {
    what: 'The cluster needs {member}: a quorum takes {needed} voters, and only {left} would be up.',
    next: 'First repair or remove the members that are down, or promote a learner.',
  },
  PEER_URL_TAKEN: {
    what: '{url} is already a peer URL of {member}.',
    next: 'Choose another URL. To replace that member, remove it first.',
  },
  LEARNER_CANNOT_MOVE: {
    what: 'etcd {version} would list {member} as a voter after this change, although it has no vote.',
    next: 'Promote it first, or remove it and add it again with the new URL.',
  },
  LEARNER: {
    what: '{endpoint} is a learner, and answers few calls until it is promoted.',
    next: 'Start the voting members, or add one of their endpoints to the connection.',
  },
  NODE_UNPROTECTED: {
    what: 'An earlier Quorate started {node}, so the links of its cluster cannot be disturbed.',
    next: 'Restart the nodes, one after the other. They keep their data.',
  },
  RELAY_FAILED: {
    what: '{node} was not started, because the process that holds its ports did not start ({detail}).',
    next: 'Check that the cluster’s folder is writable and memory is free, then try again.',
  },
  COPY_OTHER_VERSION: {
    what: 'The copy of {node} was written by etcd {written}; etcd {version} cannot start with it.',
    next: 'Nothing was changed. Make a new copy to go back to later.',
  },
  ETCD_UPDATE_TOO_EARLY: {
    what: 'At least one node has not saved any write yet. An etcd bug would drop members after the upgrade.',
    next: 'Run all nodes together with etcd {written}, write any key, and stop the cluster. Then change to {version}.',
  },
  ETCD_NO_DOWNGRADE: {
    what: 'etcd has no downgrade from {from} to {to}.',
    next: 'Go down one minor version at a time, as far as 3.5. Or export the keys to a new cluster.',
  },
  ETCD_CHANGE_UNFINISHED: {
    what: 'The change of {name} from etcd {from} to {to} has not finished.',
    next: 'Finish it or go back first. If neither works, stop the cluster and choose one etcd for all nodes with “Upgrade etcd…”.',
  },
  ETCD_CHANGE_NEEDS_NODE: {
    what: '{node} is down or still joining, so restarting another node could lose the quorum.',
    next: 'Start, resume or replace {node}. Or stop the cluster, and change the etcd of all nodes at once.',
  },
  ETCD_CHANGE_HALTED: {
    what: '{node} did not come up with etcd {version}, so no further node was changed.',
    next: 'It does not run with etcd {before} either. Its log says why.',
    nextBack: 'It runs etcd {before} again. Its log says what went wrong.',
  },
  ETCD_CHANGE_NOT_BACKED_UP: {
    what: 'The backup was cancelled, so no node was changed.',
    next: 'Try again, with or without a backup.',
  },
  DOWNGRADE_STALLED: {
    what: 'The downgrade is enabled, but not all nodes have converted their data for etcd {version}. No node was restarted.',
    next: 'Their logs say why. Try to finish again, or go back.',
  },
  KEPT_DATA_NEEDED: {
    what: 'A restore or recovery of {name} has not finished, and may still need this data.',
    next: 'Start the cluster, then try again.',
  },
  ETCD_UPDATE_UNFINISHED: {
    what: 'The update to etcd {written} has not finished: at least one node still has data from etcd {older}.',
    next: 'Run all nodes together with etcd {written} for ten seconds, and replace any node that cannot start. Then change to {version}.',
  },
};
