/** The review of a change, undo, and comparing. */
export default {};
