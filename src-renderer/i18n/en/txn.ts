/** The transaction builder. */
export default {};
