/** The Export and Import dialogs. */
export default {};
