/** Whether a file's name is the usual one of a snapshot. Its content decides only when it is opened. */
export function isSnapshotName(name: string): boolean {
  return /\.db$/i.test(name);
}
