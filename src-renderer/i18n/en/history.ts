/** A key’s history, deleted keys, and the view at a revision. */
export default {};
