/** Many keys at once: the selection, its bar, and moving keys. */
export default {};
