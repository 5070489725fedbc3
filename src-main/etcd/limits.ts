/**
 * The largest answer that is accepted. etcd's largest are pages of keys (23 MB for 500,000 keys of 30
 * bytes) and a revision that deleted as many keys at once.
 */
export const ANSWER_MIB = 256;

/** The limit for all responses that the watches of a connection are working on, with the parts of unfinished revisions. */
export const ANSWERS_MIB = 512;

/**
 * Each part of a watch's revision counts as at least this much of `ANSWERS_MIB`, because its decoded events take more room than
 * its bytes. etcd sends parts of 512 KiB and more.
 */
export const MIN_PART_KIB = 128;

/**
 * The most fields in an answer that is decoded to messages. This many take the decoder up to 0.2 s. Only a lease with
 * its keys gets that large; other long answers are read by hand.
 */
export const MAX_FIELDS = 200_000;

/** The most fields that a hand-written decoder reads of one message, besides the items of its lists. */
export const MAX_OTHER_FIELDS = 100;

/** The size limit for the index of a cluster's keys, without their values. Ten million of 45 bytes take half of it. */
export const MAX_KEYS_MIB = 1024;

/** The size limit for the keys in the permissions of a user's roles. Ten thousand permissions of 100 bytes take a quarter. */
export const MAX_GRANTS_KIB = 4096;

/** The size limit for the permitted ranges that are sent to windows. They travel with each state of the keys. */
export const MAX_REPORTED_RANGES_KIB = 64;

/** A member list is cut to this length, because every update sends it to the windows. etcd advises seven. */
export const MAX_MEMBERS = 100;

/** How long a member that answers its probes may take to send one value; see `CallOptions`. */
export const VALUE_DEADLINE = { deadlineMs: 60_000, extendsDeadline: true } as const;

/** The limit for an answer with one value, when several such reads run at once or nobody asked for the value. A window shows 8 MiB. */
export const VALUE_LIMIT = { maxBytes: 10 * 2 ** 20 } as const;
