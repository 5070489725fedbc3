import type { Election, Leader, Loss } from '../contract/health';
import type { Cluster } from '../contract/local';
import type { Fact, Story, StoryPart } from '../contract/stories';

export interface Narrated {
  /** The narrator's stories so far, oldest first. They may lack the latest election. */
  readonly stories?: readonly Story[];
  /** When the clock jumped forward, on the stories' scale. A time across a jump is not a duration. */
  readonly clockJumps?: readonly number[];
}

/** Sums up the story of a leader's election. null unless the winner's own log has told it since the cluster started. */
export function electionOf(
  { name, term }: Leader,
  { runningSince, nodes }: Cluster,
  { stories = [], clockJumps = [] }: Narrated,
): Election | null {
  const since = Date.parse(runningSince) * 1000;
  const isWin = ({ at, fact }: StoryPart) => fact.kind === 'wins' && fact.term === term && at >= since;
  const index = stories.findLastIndex(({ parts }) => parts.some(isWin));
  const story = stories[index];
  const win = story?.parts.find(isWin);
  if (!story || !win) return null;

  // A leader of an earlier run was not lost: the whole cluster was down.
  const before = stories.findLast(({ kind }, at) => at < index && kind !== 'cut-off');
  const node = (before?.to ?? 0) >= since ? story.about : null;
  const own = story.parts.filter((part) => part.node === node);
  const fall = own.find(
    ({ fact }) => fact.kind === 'toppled' || (fact.kind === 'leaves' && fact.led !== null),
  );
  const how = howLost(fall?.fact, nodes.find((each) => each.name === node)?.isRemoved ?? true);
  const from = fall?.at ?? story.from;
  const isTimed = how !== 'unknown' && !clockJumps.some((at) => from < at && at <= win.at);
  return {
    kind: 'elected',
    leader: name,
    term,
    at: isoOf(win.at),
    lost: node === null ? null : { node, how, at: isoOf(from) },
    forcedBy: fall?.fact.kind === 'toppled' ? fall.fact.peer : null,
    isHandover: !fall && own.some(({ fact }) => fact.kind === 'hands-over'),
    afterMs: isTimed ? Math.round((win.at - from) / 1000) : null,
    lackedQuorum:
      story.kind === 'no-quorum' ||
      story.parts.some(({ at, fact }) => fact.kind === 'returns' && at <= win.at),
    isSettled: node === name || own.some(({ fact }) => fact.kind === 'follows'),
  };
}

function howLost(fact: Fact | undefined, isRemoved: boolean): Loss['how'] {
  if (fact?.kind !== 'leaves') return 'unknown';
  // A member that was removed exits by itself, which is no crash.
  if (fact.how === 'exited') return isRemoved ? 'unknown' : 'crashed';
  return fact.how;
}

function isoOf(micros: number): string {
  return new Date(micros / 1000).toISOString();
}
