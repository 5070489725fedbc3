/** Failures of snapshots. */
export default {};
