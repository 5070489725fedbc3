import * as v from 'valibot';

/** The formats that an export can write. `quorate` is our own JSON Lines. */
export const exportFormats = ['quorate', 'yaml', 'json', 'etcdctl-json', 'script', 'csv'] as const;
export type ExportFormat = (typeof exportFormats)[number];

/** The formats that a source can read. */
export const importFormats = [
  'quorate',
  'yaml',
  'json',
  'etcdctl-json',
  'csv',
  'etcdctl-hex',
  'workbench',
  'dbx',
  'consul',
  'etcd-ui',
  'etcd-dump',
  'env',
  'properties',
] as const;
export type ImportFormat = (typeof importFormats)[number];

/** The formats of configuration files. Their names are relative to a folder, and the files are read whole. */
export const configFormats: readonly ImportFormat[] = ['yaml', 'json', 'env', 'properties'];

/** The size limit of a file that is read whole. */
export const MAX_CONFIG_MIB = 8;

export const MAX_SEPARATOR = 16;

/** The extension of an exported file, without its dot. */
export const extensions: Readonly<Record<ExportFormat, string>> = {
  quorate: 'jsonl',
  yaml: 'yaml',
  json: 'json',
  'etcdctl-json': 'json',
  script: 'sh',
  csv: 'csv',
};

/** A format ignores the options that do not concern it. */
export const formatOptions = v.object({
  /** What joins the names of nested YAML or JSON into a key; `/` when omitted. */
  separator: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_SEPARATOR))),
  /** How many levels of YAML or JSON become names; what is deeper stays JSON. With 0, the file is one value. All when omitted. */
  depth: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  /** Whether a list gives a key for each index (when omitted), or one value of JSON. */
  lists: v.optional(v.picklist(['keys', 'json'])),
  /** Whether `null`, `{}` and `[]` are skipped (when omitted), or give an empty value. */
  empty: v.optional(v.picklist(['skip', 'value'])),
  /** Whether the separator replaces each `__` in the names of a .env file, and each dot in those of a .properties file. */
  split: v.optional(v.boolean()),
});
export type FormatOptions = v.InferOutput<typeof formatOptions>;
