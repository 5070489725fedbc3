import { findings } from './en-findings';
import { program } from './en-program';

/** The stories of a timeline. `{after}` is the text of that name, or nothing when the time is not known. */
export default {
  findings,
  program,
  label: 'Story',
  none: 'Each election gets its story here.',
  place: '{n} of {of}',
  previous: 'Previous story',
  next: 'Next story',
  zoom: 'Zoom to this story',
  copy: 'Copy the story',
  evidence: 'Show the evidence',
  evidenceOf: 'Shows the evidence for: {sentence}',
  title: {
    first: '{leader} leads the cluster',
    change: '{leader} took over from {about}',
    again: '{leader} leads again',
    anew: '{leader} leads with different data',
    vacant: 'The leader is gone',
    deposed: '{peer} made {about} give way',
    steppedDown: '{about} lost its quorum',
    leaderless: '{about} has no leader',
    leaderBack: '{about} was without a leader',
    silent: '{about} stopped answering Quorate',
    otherCluster: 'This is another cluster',
    noQuorum: 'The cluster has no quorum',
    quorumBack: 'The cluster lost its quorum and got it back',
    cutOff: '{about} was cut off',
  },
  after: ' after {time}',
  leader: '{node} (leader, term {led})',
  fact: {
    leaves: {
      killed: '{node} was killed at {at}.',
      stopped: '{node} was stopped at {at}.',
      crashed: '{node} crashed at {at}.',
      exited: '{node} exited at {at}.',
      paused: '{node} was paused at {at}.',
      'cut-off': '{node} was cut off from the majority at {at}.',
    },
    disconnects: '{node} lost its connection to {peer} (leader, term {term}) at {at}.',
    disconnectsFollower: '{node} lost its connection to {peer} at {at}.',
    'no-answer': '{node} (leader, term {term}) did not answer Quorate at {at}.',
    'no-leader': '{node} (leader, term {term}) reported at {at} that it no longer leads and knows no leader.',
    'other-cluster':
      'A cluster with another ID answered at {at}. Earlier stories are about the one before it.',
    'hands-over': '{node} handed the leadership over to {peer}.',
    'steps-down': '{node} stepped down by itself{after}, because it no longer heard from a quorum.',
    toppled: '{peer} had a higher term, which forced {node} (leader, term {term}) to step down.',
    toppledIn: '{peer} came with term {peerTerm}, which forced {node} (leader, term {term}) to step down.',
    lost: '{node} lost its leader, {peer}.',
    givesWay: '{node} was the leader until it heard of a higher term.',
    withPreVote: 'With pre-votes, a node that cannot win an election does not raise its term.',
    notices: {
      'pre-vote': '{node} heard no heartbeat and asked for pre-votes{after}.',
      vote: '{node} heard no heartbeat and called an election{after}.',
    },
    refuses: {
      leads: '{node} refused {peer}, because it was the leader itself.',
      'hears-leader': '{node} refused {peer}: it had heard from the leader too recently.',
      'older-log': '{node} refused {peer}, whose log was older than its own.',
      'has-voted': '{node} refused {peer}: it had already voted in that term.',
      unsaid: '{node} refused {peer}.',
    },
    'no-quorum': 'The largest group had {together} of {voters} voters, but a quorum needs {needed}.',
    preVotesInVain: '{rounds} attempts to elect a leader failed.',
    votesInVain: '{rounds} elections had no winner, and raised the term to {raisedTo}.',
    unanswered: {
      'pre-vote':
        '{node} got no answer. | {node} asked for pre-votes {n} times in {took}, and nobody answered.',
      vote: '{node} got no answer. | {node} asked for votes {n} times in {took}, and nobody answered.',
    },
    connectionRefused: '{peer} refused connections from {node}.',
    unreachable: '{node} could not connect to {peer}.',
    'ends-leaderless': '{node} had no leader when its log ended.',
    returns: {
      starts: '{node} started again{after}.',
      resumes: '{node} was resumed{after}.',
      healed: '{node} was reconnected{after}.',
    },
    'reused-term':
      '{node} won a term that was already used. That happens when its data is replaced, such as by a restore or an undone recovery. Writes to the old data may be lost.',
    learner: '{node} is a learner, so it could neither vote nor win.',
    wins: '{node} stood for election in term {term}{after}, got {votes} of {voters} votes in {took}, and became the leader.',
    winsUntimed:
      '{node} stood for election in term {term}{after}, got {votes} of {voters} votes, and became the leader.',
    voted: '{node} voted for {peer} in term {term}.',
    leads: '{node} was seen to lead in term {term}{after}. Its votes were not seen.',
    follows: '{node} heard from {peer} and accepted it as the leader in term {term}.',
  },
  saw: {
    discovery: 'During the failover, consumers got {answered} answers, and {failed} requests failed.',
    config: 'After the failover, {watching} of {of} apps are watching their settings.',
    election: '{client} was the elected candidate when etcd lost its leader.',
    lock: '{client} held the lock when etcd lost its leader.',
    kept: 'It kept its lease.',
    keptLate: 'Renewing was delayed by {time}, but it kept its lease.',
    lost: 'It lost its lease.',
  },
  clients: {
    outage: 'No write was acknowledged for {time}.',
    failed:
      'No operation failed. | One operation failed. | Meanwhile, {n} operations of the workload failed.',
    lost: 'No acknowledged write was lost. | At the end of the workload, 1 key lacked its last acknowledged write. | At the end of the workload, {n} keys lacked their last acknowledged write.',
    'not-yet': 'Losses are checked at the end.',
    unknown: 'Lost writes were not checked for.',
  },
  glossary: {
    preVote: {
      word: 'pre-vote',
      means:
        'A trial vote. A node asks whether it could win before it raises the term, so a node that cannot win disturbs nobody. On by default since etcd 3.5.',
    },
    term: {
      word: 'term',
      means:
        'The number of an election. Each term has at most one leader, and a leader that sees a higher term steps down.',
    },
    quorum: {
      word: 'quorum',
      means: 'More than half of the voters. It takes a quorum to elect a leader and to commit a write.',
    },
    learner: { word: 'learner', means: 'A member that copies the data but has no vote.' },
    heartbeat: {
      word: 'heartbeat',
      means:
        'The leader’s sign of life, every 100 ms by default. Each follower waits a random 1 to 2 s for it, so that they rarely stand at once. etcd does not log heartbeats: the time counts from the fault.',
    },
    acknowledged: {
      word: 'acknowledged',
      means: 'etcd told the client that the write is done. By then a quorum has it on disk.',
    },
  },
};
