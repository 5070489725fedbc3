import { bytesIn, type Gap, type Sample, versionsIn } from './key-history';

const MAX_SAMPLES = 10;
const MAX_READS = 30;

/**
 * Estimates the bytes of a gap's versions by reading a few, because a key that is small now may have been large. `read` returns the
 * version at a revision after `gap.from`, or null to stop. `floor` is the oldest revision that can be read.
 */
export async function sampledBytes(
  gap: Gap,
  floor: bigint,
  read: (revision: bigint) => Promise<Sample | null>,
): Promise<number> {
  const start = gap.from.revision > floor ? gap.from.revision : floor;
  const gaps = [{ ...gap, from: { ...gap.from, revision: start }, hasMissed: false }];
  let sampled = 0;
  for (let reads = 0; reads < MAX_READS && gaps.length <= MAX_SAMPLES; reads++) {
    const open = gaps.reduce((most, each) => (doubtOf(each) > doubtOf(most) ? each : most));
    if (versionsIn(open) === 0) break;
    const { from, to } = open;
    // Writes come in bursts. After a read that finds none, the next one goes most of the way.
    const rest = (to.revision - from.revision) / (open.hasMissed ? 8n : 2n);
    const revision = from.version === 0 ? from.revision + 1n : to.revision - (rest > 0n ? rest : 1n);
    const found = await read(revision);
    if (!found) break;
    const known = { ...found, revision };
    if (found.version === from.version) Object.assign(open, { from: known, hasMissed: true });
    else {
      sampled += found.bytes;
      Object.assign(open, { to: found, hasMissed: false });
      gaps.push({ from: known, to, hasMissed: false });
    }
  }
  return gaps.reduce((sum, each) => sum + bytesIn(each), sampled);
}

/** How wrong the estimate of a gap may be: most where the size changes. */
function doubtOf(gap: Gap): number {
  const [from, to] = [gap.from.bytes, gap.to.bytes];
  return versionsIn(gap) * (Math.abs(from - to) + Math.max(from, to) / 8);
}
