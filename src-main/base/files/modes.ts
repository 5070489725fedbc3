/*
 * The app's files are private to its user: records and logs can contain keys, and connections can contain passwords.
 */

/** The mode of every file with data that the app makes. */
export const PRIVATE_FILE = 0o600;
/** The mode of every folder that the app makes. */
export const PRIVATE_FOLDER = 0o700;
/** The permission bits of the group and of other users. */
export const OTHERS = 0o077;
