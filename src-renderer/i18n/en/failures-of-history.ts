/** Failures of reading past revisions. */
export default {};
