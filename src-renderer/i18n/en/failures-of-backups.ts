/** Failures of backups. */
export default {};
