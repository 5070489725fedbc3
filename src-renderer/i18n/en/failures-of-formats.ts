/** Failures of the formats of other tools. */
export default {};
