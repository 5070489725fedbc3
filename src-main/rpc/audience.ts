/** All that somebody with the audience's link may call. Whatever is not listed is refused, so a new procedure is closed to them. */
const OPEN: ReadonlySet<string> = new Set([
  'app.hello',
  'app.stage',
  'local.watch',
  'members.watch',
  'drills.watch',
  'timeline.open',
  'timeline.rows',
  'timeline.picture',
  'timeline.story',
]);

/** The audience sees how the local clusters are, but no keys, no logs, no recordings and no remote cluster. */
export function isOpenToAudience(procedure: string, input: unknown): boolean {
  const partOf = (whole: unknown, name: string): unknown => Reflect.get(Object(whole), name);
  const kinds = [input, partOf(input, 'connection')].map((part) => partOf(part, 'kind'));
  return OPEN.has(procedure) && kinds.every((kind) => kind === undefined || kind === 'local');
}
