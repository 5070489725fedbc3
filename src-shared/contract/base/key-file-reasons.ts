/** Why a file of keys cannot be read. */
export const damageReasons = [
  /** It breaks the rules of JSON, YAML, CSV or the like. */
  'syntax',
  /** It is well-formed, but not what this format holds. */
  'shape',
  /** Base64 or hex that cannot be decoded. */
  'encoding',
  /** It ends too early, or lacks entries that it counts. */
  'cut',
  /** etcdctl wrote only the first keys (`"more":true`). */
  'more',
  'emptyKey',
  /** A line or an entry is beyond the limit. */
  'tooLong',
] as const;
export type DamageReason = (typeof damageReasons)[number];

/** Why a format cannot hold a key. */
export const unfitReasons = ['keyNotText', 'valueNotText', 'keyAndFolder'] as const;
