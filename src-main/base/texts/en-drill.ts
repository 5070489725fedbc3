import type { DrillNote } from '@shared/contract/drills';
import type { Span } from '@shared/contract/timeline';
import { notes } from '@shared/story/en-notes';
import { plural, wording } from './en-story';

const nodeCount = (count: number) => plural('{n} node | {n} nodes', count);
const answer = (isAnswered: boolean) => (isAnswered ? 'answered' : 'not answered');

/** The reports of drills. */
export const drill = {
  summary: {
    held: 'Every promise held.',
    unexpected: 'The drill did not go as planned.',
    broken: 'A promise was broken.',
    undecided: 'Not every promise could be decided.',
  },
  about: ({
    nodes,
    etcd,
    startedAt,
  }: {
    readonly nodes: number;
    readonly etcd: string;
    readonly startedAt: string;
  }) => `${nodeCount(nodes)} of etcd ${etcd}, started ${startedAt.slice(0, 19).replace('T', ' at ')} UTC.`,
  changedTo: (nodes: number, etcd: string) =>
    `During the drill, the cluster was changed to ${nodeCount(nodes)} of etcd ${etcd}.`,
  revokedHint:
    'etcd does not report whether a lease expired or was revoked. If somebody revoked a lease during the drill, that is not etcd’s fault.',
  promiseTitles: ['Promise', 'Outcome', 'Checked', 'Wrong'],
  promise: {
    script: 'Each step went as planned',
    kept: 'Each key has its last acknowledged write',
    order: 'Operations are linearizable, by their revisions',
    search: 'Each key is linearizable, by a search without revisions',
    watch: 'A watch got each write once and in order',
    lease: 'No lease ended early',
    lock: 'The lock never had two holders',
  },
  outcome: { held: 'held', broken: 'BROKEN', undecided: 'not decided' },
  failoverTitles: ['Leader', 'Detected after', 'Elected after', 'First write after', 'No writes for'],
  operationTitles: ['Operations tried', 'Acknowledged', 'Failed', 'Of those, outcome unknown', 'Lost'],
  storyTitles: ['Story', 'What was seen'],
  wording,
  stepTitles: ['Step', 'What happened'],
  note: (note: DrillNote) => {
    if (note.kind === 'did') return notes.did[note.verb].replace('{nodes}', note.nodes.join(', '));
    if (note.kind === 'done') return notes.done[note.task];
    if (note.kind === 'expected')
      return `${note.isMet ? '' : 'EXPECTED, BUT NOT SEEN: '}${notes.expected[note.what]}`;
    return `At ${note.node}, with ${note.running} running: linearizable read ${answer(note.linearizable)}, serializable read ${answer(note.serializable)}`;
  },
  span: ({ phase, term, isCutOff }: Span) =>
    `${phase}${isCutOff ? ', cut off' : ''}${term === null ? '' : ` · term ${term}`}`,
  survives: 'The program survives',
  writes: 'Writes',
  successes: 'Calls',
  failures: 'Failures',
};
