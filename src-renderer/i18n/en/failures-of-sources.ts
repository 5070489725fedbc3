/** Failures of reading and writing keys in files. */
export default {};
