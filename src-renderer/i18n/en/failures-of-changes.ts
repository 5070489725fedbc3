/** Failures of planning, applying and undoing a change. */
export default {};
