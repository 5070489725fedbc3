/** The kinds of job that read past revisions. */
export default {};
