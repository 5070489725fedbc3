/** The review of a change, undo, and comparing. */
export default { undo: { now: 'Undo', title: 'Undo a change' } };
