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
  /** etcdctl wrote it with `--keys-only` or `--count-only`. */
  'noValues',
  /** It has no text, as a failed export leaves it. An import could remove every key for it. */
  'empty',
  'emptyKey',
  /** A line or an entry is beyond the limit. */
  'tooLong',
  /** A configuration file has too many entries, also after its aliases are expanded. */
  'tooMany',
  'tooDeep',
  /** YAML with more than one document. */
  'documents',
  /** A YAML tag that only its own program understands, such as `!Ref`. */
  'tag',
  /** CSV without a row that names the columns Key and Value. */
  'header',
  /** A row of CSV has more or fewer cells than the header. */
  'columns',
  /** A quote in CSV is not closed, or stands inside a cell. */
  'quotes',
] as const;
export type DamageReason = (typeof damageReasons)[number];

/** Why a format cannot hold a key. `keyAndFolder` is a key with the name of the exported folder itself. */
export const unfitReasons = ['keyNotText', 'valueNotText', 'keyAndFolder', 'keyTooLong'] as const;
export type UnfitReason = (typeof unfitReasons)[number];
