/** Failures of storage. */
export default {};
