/** Unchanged lines that are shown on either side of a change. */
const CONTEXT = 2;

/** The lines of two texts from their first difference to their last one, marked as in a unified diff. null is an absent key. */
export function changedLines(before: string | null, after: string | null): string[] {
  const [old, now] = [before?.split('\n') ?? [], after?.split('\n') ?? []];
  const most = Math.min(old.length, now.length);
  let [start, end] = [0, 0];
  while (start < most && old[start] === now[start]) start++;
  while (start + end < most && old.at(-1 - end) === now.at(-1 - end)) end++;
  const marked = (mark: string, lines: readonly string[]) => lines.map((line) => `${mark} ${line}`);
  const oldEnd = old.length - end;
  return [
    ...marked(' ', old.slice(Math.max(0, start - CONTEXT), start)),
    ...marked('-', old.slice(start, oldEnd)),
    ...marked('+', now.slice(start, now.length - end)),
    ...marked(' ', old.slice(oldEnd, oldEnd + CONTEXT)),
  ];
}
