/** What an editor draws as a sign each, since nobody would see it otherwise (`ui/editor/signs.ts`). */
export const SIGNS =
  /[\u0000-\u0008\u000b-\u000c\u000e-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u2029\u202d-\u202e\u2066-\u2069\ufeff\ufff9-\ufffc]|\r(?!\n)/g;
/** In what the editor draws at once: 2,000 take a browser 0.3 s to lay out, 20,000 take 7 s, and 50,000 more than a minute. */
export const MOST_SIGNS = 2000;
/** What is drawn at once, about, and what a new line takes of it at least. Characters. */
const [DRAWN, LINE] = [16_384, 100];

/** Whether there are too many signs in any part that is drawn at once. */
export function hasManySigns(text: string): boolean {
  const places: number[] = [];
  let lines = 0;
  let end = text.indexOf('\n');
  for (const { index } of text.matchAll(SIGNS)) {
    for (; end >= 0 && end < index; end = text.indexOf('\n', end + 1)) lines++;
    const place = index + lines * LINE;
    if (place - (places[places.length - MOST_SIGNS] ?? -Infinity) < DRAWN) return true;
    places.push(place);
  }
  return false;
}
