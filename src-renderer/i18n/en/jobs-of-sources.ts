/** The kinds of job that write keys to files. */
export default {};
