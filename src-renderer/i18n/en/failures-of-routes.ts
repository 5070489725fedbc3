/** Failures of routes. */
export default {};
