/** A drill's title as part of the name of a file or of a cluster: `kill-the-leader`. */
export function slugOf(title: string): string {
  const words = title
    .slice(0, 40)
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu);
  return words?.join('-').slice(0, 40) ?? 'drill';
}
