import type { DrillNote, DrillProblem } from '@shared/contract/drills';
import type { FailureValue } from '@shared/contract/base/failures';
import type { Span } from '@shared/contract/timeline';
import { notes } from '@shared/story/en-notes';
import { plural, wording } from './en-story';

const nodeCount = (count: number) => plural('{n} node | {n} nodes', count);
const answer = (isAnswered: boolean) => (isAnswered ? 'answered' : 'not answered');

/** Explains the failures that a drill's script or this machine can cause. The window explains the rest. */
function whyStopped(failure: FailureValue | null): string {
  const seeWindow = 'Run it in the window to see the nodes’ logs.';
  if (failure === null) return `an error in Quorate. ${seeWindow}`;
  const { code, data } = failure;
  if (code === 'DRILL_FILL_LIMIT')
    return `it wrote ${data.mib} MiB, and the database is still not full. Use a smaller quota.`;
  if (code === 'DRILL_NO_TARGET') return `no node is “${data.target}” at this step.`;
  if (code === 'DRILL_NOT_READY')
    return `its cluster did not become healthy and reachable within a minute. ${seeWindow}`;
  if (code === 'QUORUM_NEEDS_NODE' || code === 'NODE_NOT_JOINED')
    return `the cluster has no quorum without ${data.node}. Start the other nodes in an earlier step.`;
  if (code === 'MEMBERS_NOT_CONNECTED')
    return 'etcd does not change its members while some are down. Start and heal them in an earlier step.';
  if (code === 'NO_SPACE')
    return 'the database is full. Compact, defragment and disarm it before the step that writes.';
  if (code === 'DISK_FULL') return `the disk of ${data.path} is full. Free some space, or set TMPDIR.`;
  if (code === 'DISK_FAULT_IMPOSSIBLE') return 'a failing disk needs Linux and the prlimit command.';
  if (code === 'UNSUPPORTED_HERE') return 'this system cannot pause a process. Run it on Linux or macOS.';
  return `${code} ${JSON.stringify(data)}. Run it in the window, which explains this.`;
}

/** What `npm run drill` says, and the reports of drills as files. */
export const drill = {
  usage: (ids: readonly string[]) => `npm run drill -- NAME|FILE.yaml [options]

Runs a drill on a temporary cluster, and prints its report as Markdown.

  --nodes N        3 to 9 nodes, in place of the drill's own number
  --etcd VERSION   an etcd on PATH or in Quorate’s settings, such as 3.6; or the path of one
  --json           print the report as JSON (with "npm run --silent", nothing else is on stdout)
  --html FILE      also write the report with its timeline as one HTML file
  --record FILE    also write a recording, to open under Replay

Exit status: 0 when every promise held, 1 when one is broken or not decided, 2 when the drill could not run.

Built in: ${ids.join(', ')}`,
  wrongSize: '--nodes takes a number from 3 to 9.',
  notFound: (name: string) =>
    `“${name}” is neither a built-in drill nor a file that can be read. See --help.`,
  notText: (file: string) => `${file} is not UTF-8 text. Save it as UTF-8, then try again.`,
  notWritable: (file: string) =>
    `Quorate cannot write “${file}”. Choose a regular file, not a link, in an existing folder of your own.`,
  noEtcd: (wanted: string, found: readonly string[]) =>
    `There is no etcd ${wanted} (found: ${found.join(', ') || 'none'}). Put one on PATH, or install one in Quorate’s settings.`,
  problem: ({ kind, line, field, detail }: DrillProblem) =>
    `Line ${line}: ${
      {
        syntax: detail,
        unknown: `“${field}” is not allowed here.`,
        missing: `“${field}” is missing.`,
        value: `“${field}” must be ${detail}.`,
        length: `The length of “${field}” must be ${detail}.`,
        'one-action': 'Each action needs a line of its own, which begins with a dash.',
        'too-complex': 'The drill has too many entries, levels or aliases.',
        'too-many-actions': `With its repeats, the drill has more than ${detail} actions. Lower a “repeat”.`,
      }[kind]
    }`,
  failed: (failure: FailureValue | null) => `The drill stopped: ${whyStopped(failure)}`,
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
  writes: 'Writes',
  failures: 'Failures',
};
