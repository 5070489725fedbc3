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
  'env',
  'properties',
] as const;
export type ImportFormat = (typeof importFormats)[number];

/** A format ignores the options that do not concern it. */
export const formatOptions = v.object({
  /** What joins the names of nested YAML or JSON into a key; `/` when omitted. */
  separator: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(16))),
});
export type FormatOptions = v.InferOutput<typeof formatOptions>;
