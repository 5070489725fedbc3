/** Failures of transactions. */
export default {};
