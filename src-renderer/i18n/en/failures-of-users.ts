/** Failures of users and roles. */
export default {};
