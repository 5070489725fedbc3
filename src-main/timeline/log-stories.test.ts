import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isoOf } from '@shared/micros';
import { sentenceIn, titleIn } from '@shared/story/sentences';
import { expect, it, onTestFinished } from 'vitest';
import { wording } from '../base/texts/en-story';
import { momentsOf, type Scene, stands, wins } from '../raft/moments.fixture';
import type { UploadedFile } from './files/upload';
import { Recordings } from './recordings';

/** Logs of real clusters of three, from just before a fault: their last election is not in them. */
const SAMPLES = join(__dirname, 'files', 'samples');

function sample(folder: string, ...names: readonly string[]): UploadedFile[] {
  const all = names.length > 0 ? names : readdirSync(join(SAMPLES, folder));
  return all.map((name) => ({ name, chunks: [readFileSync(join(SAMPLES, folder, name))] }));
}

function logOf(scene: Scene): UploadedFile[] {
  const lines = momentsOf(scene).map(
    ({ at, node, line }) => `${node}: {"ts":"${isoOf(1.7e15 + at)}","msg":"${line}"}`,
  );
  return [{ name: 'etcd.log', chunks: [Buffer.from(lines.join('\n'))] }];
}

/** Each story as its title and sentences. Member IDs have four digits, and times of day are left out. */
async function storiesOf(files: readonly UploadedFile[]): Promise<string[][]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-stories-'));
  const recordings = new Recordings(folder, { hold: () => Promise.reject(new Error('not live')) });
  onTestFinished(async () => {
    await recordings.dispose();
    rmSync(folder, { recursive: true });
  });
  const { timeline } = (await recordings.hold((await recordings.import(files)).id)).value;
  return timeline.stories.map((story) =>
    [titleIn(wording, story), ...story.parts.map((part) => sentenceIn(wording, part))].map((text) =>
      text.replace(/([0-9a-f]{4})[0-9a-f]{12}/g, '$1').replace(/ at \d\d:[\d:.]+\d/, ''),
    ),
  );
}

it('the survivors show who led, in the plain text of etcd 3.4 and whichever file comes first', async () => {
  const stories = await storiesOf(sample('3.4-kill', 'n2.log', 'n1.log'));
  expect(stories).toEqual([
    [
      'n1 took over from ce77',
      'n1 lost its connection to ce77 (leader, term 2).',
      'n1 heard no heartbeat and called an election after 445 ms.',
      'n1 stood for election in term 3 after 445 ms, got 2 of 3 votes, and became the leader.',
    ],
  ]);
});

it('a single voter tells whom it lost, voted for and followed', async () => {
  expect(await storiesOf(sample('3.4-kill', 'n2.log'))).toEqual([
    [
      '8e9a took over from ce77',
      'n2 lost its connection to ce77 (leader, term 2).',
      'n2 voted for 8e9a in term 3.',
      'n2 heard from 8e9a and accepted it as the leader in term 3.',
    ],
  ]);
});

it('a handover within one second is told in the order of its steps', async () => {
  const [story] = await storiesOf(sample('3.4-stop', 'n3.log', 'n2.log', 'n1.log'));
  expect(story?.slice(0, 4)).toEqual([
    'n2 took over from n1',
    'n1 (leader, term 3) was stopped.',
    'n1 handed the leadership over to n2.',
    expect.stringContaining('got 2 of 3 votes'),
  ]);
});

it('the last node of a cluster shows that the quorum is lost', async () => {
  expect(await storiesOf(sample('3.6-quorum'))).toEqual([
    [
      'The cluster has no quorum',
      'n1 lost its connection to a2b9 (leader, term 5).',
      'n1 heard no heartbeat and asked for pre-votes after 1.43 s.',
      'b5b5 refused connections from n1.',
      'a2b9 refused connections from n1.',
      'The largest group had 1 of 3 voters, but a quorum needs 2.',
      'n1 asked for pre-votes 6 times in 7.5 s, and nobody answered.',
      'n1 had no leader when its log ended.',
    ],
  ]);
});

it.each([
  ['3.4-quorum', 'The cluster has no quorum', 'n2 asked for votes 6 times in 8 s, and nobody answered.'],
  ['3.4-quorum-back', 'The cluster lost its quorum and got it back', 'got 2 of 3 votes'],
  ['3.6-alone', 'n2 lost its quorum', 'n2 stepped down by itself'],
  ['3.7-quorum', 'n1 has no leader', 'n1 lost its connection to bf01.'],
  // The frozen leader answers the request for its vote late, which must not count as a wrong clock.
  ['3.6-pause', 'n2 took over from n1', 'n2 lost its leader, n1.'],
])('the logs in %s tell: %s', async (folder, title, sentence) => {
  const [story] = await storiesOf(sample(folder));
  expect(story?.[0]).toBe(title);
  expect(story?.join(' ')).toContain(sentence);
});

it('a leader refuses because it leads, and gives way to a higher term', async () => {
  const log = logOf([
    [0, 'a [logterm: 7, index: 9, vote: a] ignored MsgVote from c [logterm: 7, index: 5] at term 7: lease'],
    [500, 'a [term: 7] received a MsgAppResp message with higher term from c [term: 9]'],
    [500, 'a became follower at term 9'],
    [500, 'raft.node: a lost leader a at term 9'],
  ]);
  expect(await storiesOf(log)).toEqual([
    [
      'c made a give way',
      'a refused c, because it was the leader itself.',
      expect.stringContaining('c came with term 9, which forced a (leader, term 7) to step down.'),
      'a had no leader when its log ended.',
    ],
  ]);
});

it('a frozen leader tells that it gave way', async () => {
  const [story] = await storiesOf(logOf([[0, 'raft.node: a changed leader from a to b at term 2']]));
  expect(story?.slice(0, 2)).toEqual([
    'b took over from a',
    'a was the leader until it heard of a higher term.',
  ]);
});

const alone = [0, 1500, 3000].flatMap((ms) => stands(ms, 'c', 1, 'Pre'));

it.each<[what: string, scene: Scene, titles: readonly string[]]>([
  ['silence alone is no lost quorum', alone, ['c has no leader']],
  [
    'a node finds its leader again',
    [...alone, [4000, 'raft.node: c elected leader a at term 1']],
    ['c was without a leader'],
  ],
  [
    'a node that has long been alone is no part of a later handover',
    [
      ...alone,
      [60_000, 'a [term 1] starts to transfer leadership to b'],
      ...wins(60_001, 'b', 'a', 2),
      ...stands(61_000, 'c', 1, 'Pre'),
    ],
    ['c has no leader', 'b took over from a'],
  ],
  [
    'a follower that only changes its leader',
    [[0, 'raft.node: c changed leader from a to b at term 2']],
    ['b took over from a'],
  ],
])('%s', async (_what, scene, titles) => {
  expect((await storiesOf(logOf(scene))).map(([title]) => title)).toEqual(titles);
});
