/** Changing the members of a local cluster. */
export default {
  leadHint: 'The leader hands over to it at once, without an election timeout',
  promoteHint: 'As soon as it has caught up with the leader',
  replaceNode: 'Replace…',
  replaceHint: 'Deletes its data. It joins again and copies the data from the others',
  moveNode: 'Change ports…',
  needsOthers: 'To change the membership, another node must be healthy and have a leader',
  maxNodes: 'A cluster has at most {n} nodes',
  down: 'Start {nodes} or remove it first: etcd takes in a new member only while all others are up | Start {nodes} or remove them first: etcd takes in a new member only while all others are up',
  downWithoutLeader: 'Start {nodes} first: a node can join only while the cluster has a leader',
  needed:
    '{nodes} is not healthy, so the others would have no quorum without {node}. Repair or remove {nodes} first. | {nodes} are not healthy, so the others would have no quorum without {node}. Repair them first.',
  unwell:
    '{nodes} is not healthy: etcd takes in a new member only while all others are | {nodes} are not healthy: etcd takes in a new member only while all others are',
  move: {
    title: 'Change the ports of {node}',
    restarts:
      '{node} restarts, and the other nodes learn its new address. While another node is down, that can interrupt writes.',
    rejoins:
      'This version of etcd cannot change the address of a learner. So {node} leaves the cluster and loses its data. It then rejoins and gets a new copy from the others.',
    port: 'Client port',
    next: 'The peer port is {port}.',
    invalid: 'Type a whole number from {min} to {max}.',
    submit: 'Change ports',
  },
  add: {
    title: 'Add a node to {name}',
    text: 'It joins as a learner and copies the data first. The quorum stays as it is until then.',
    role: 'Once it has caught up',
    voter: 'It votes',
    learner: 'It stays a learner',
    learnerHint: 'It keeps receiving the data, and the quorum stays as it is.',
    submit: 'Add node',
  },
  underWay: 'Wait until the current change of members has finished',
  replace: {
    title: 'Replace {node}?',
    text: 'The cluster removes {node}, and its data is deleted. Then it joins again as a new member and copies the data from the others.',
    submit: 'Delete its data and replace it',
  },
  remove: {
    title: 'Remove {node} from {name}?',
    text: 'Its process ends, and its folder is deleted: its data, its log, and any old data that a recovery or restore has kept there.',
    submit: 'Remove node and data',
  },
  catchingUp:
    'It votes once it has caught up with the leader: {n} entry to go. | It votes once it has caught up with the leader: {n} entries to go.',
  votesSoon: 'It votes as soon as it has caught up with the leader.',
};
