/** Failures of editing keys. */
export default {};
