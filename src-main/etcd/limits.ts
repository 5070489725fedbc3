/**
 * The largest answer that is accepted. etcd's largest are pages of keys (23 MB for 500,000 keys of 30
 * bytes) and a revision that deleted as many keys at once.
 */
export const ANSWER_MIB = 256;

/** The limit for all answers that are arriving; see `links/bounded-answers.ts`. The responses that a connection's watches work on have the same limit. */
export const ANSWERS_MIB = 512;

/**
 * A part of a watch's revision counts as so much of `ANSWERS_MIB` at least, as its events may take up once they are read. etcd
 * sends parts of 512 KiB and more, unless a single event is larger.
 */
export const LEAST_PART_KIB = 128;

/** The same as `ANSWER_MIB` for calls that are answered with a few figures and names. */
export const SMALL_ANSWER_MIB = 16;

/**
 * Limits for a status. Each endpoint may be asked for it dozens of times a second; etcd's has about 20 fields. The size limit
 * also applies to a member list.
 */
export const STATUS_MIB = 1;
export const MOST_STATUS_FIELDS = 1000;

/**
 * Fields of an answer that is decoded to messages, those of the messages in it included, at most. As many take the
 * decoder up to 0.2 s. The largest that etcd gives is a lease with its keys; what is larger is read by hand.
 */
export const MOST_FIELDS = 200_000;

/**
 * Text in an answer that is decoded to messages, at most. As much takes the decoder 0.1 s. etcd's own answers have names,
 * addresses and errors; keys and values are bytes.
 */
export const MOST_TEXT_MIB = 16;

/** Fields of one message, at most, besides the items of its lists, such as keys. */
export const MOST_OTHER_FIELDS = 100;

/** What all keys of a cluster that are kept may take up, without their values. Ten million of 45 bytes take half of it. */
export const MOST_KEYS_MIB = 1024;

/** What the keys in the permissions of a user's roles may take up. Ten thousand permissions of 100 bytes take a quarter. */
export const MOST_GRANTS_KIB = 4096;

/** What the ranges that a user may use take up at most where windows are told of them: they travel with each state of the keys. */
export const MOST_TOLD_RANGES_KIB = 64;

/** A member list is cut to this length, because every update sends it to the windows. etcd advises seven. */
export const MOST_MEMBERS = 100;

/**
 * Characters of texts that every update sends to the windows: one member's errors, all names of a member list, and a version.
 * etcd has an error of 45 characters for each alarm, and one for a missing leader.
 */
export const MOST_TOLD = { errors: 1500, names: 1500, version: 50 } as const;

/** Revisions, terms and indexes count up by one and stay below this: a million a second would take 146,000 years. */
export const COUNT_LIMIT: bigint = 2n ** 62n;

/** How long a member that answers its probes may take to send one value; see `CallOptions`. */
export const VALUE_DEADLINE = { deadlineMs: 60_000, stretches: true } as const;

/** The limit for an answer with one value, when several such reads run at once or nobody asked for the value. A window shows 8 MiB. */
export const VALUE_LIMIT = { mostBytes: 10 * 2 ** 20 } as const;
