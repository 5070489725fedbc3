import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { count, decimal } from './base/numbers';
import { procedure } from './base/procedures';
import { valuePreview } from './values';

const ofConnection = { connection: connectionRef };

/** `kubernetes`: an API server keeps its objects here. `v2`: there is data, but only in the old store of the v2 API. */
const storeKind = v.picklist(['kubernetes', 'v2', 'other']);
export type StoreKind = v.InferOutput<typeof storeKind>;

/** A key or a prefix of a connection. */
const keyPlace = v.object({ ...ofConnection, path: bytes });
export type KeyPlace = v.InferOutput<typeof keyPlace>;

/** The characters of a field's path, and the fields of one list. */
export const MAX_FIELD = 200;
export const MAX_FIELDS = 6;
/** A path into JSON, such as `.spec.ports[0].name`. */
const jsonField = v.pipe(v.string(), v.startsWith('.'), v.maxLength(MAX_FIELD));
export const jsonFields = v.pipe(v.array(jsonField), v.maxLength(MAX_FIELDS));

/** The most keys that one call previews: two screens of a list. */
export const MAX_PREVIEWS = 64;
/** What a list shows of a key beside its name. Secrets are masked. */
const keyPreview = v.object({
  preview: valuePreview,
  /** The start of each field that was asked for and that the value has, by its path. Numbers are as they are written. */
  fields: v.record(v.string(), v.string()),
  /** Bytes of the stored value. */
  size: count,
  modRevision: decimal,
  /** In hex. */
  lease: v.nullable(v.string()),
});
export type KeyPreview = v.InferOutput<typeof keyPreview>;
/** A key, and the mod revision of the preview that the caller already has. */
const previewedKey = v.object({ key: bytes, known: v.nullable(decimal) });
export type PreviewedKey = v.InferOutput<typeof previewedKey>;
const previewsRequest = v.object({
  ...ofConnection,
  keys: v.pipe(v.array(previewedKey), v.maxLength(MAX_PREVIEWS)),
  fields: jsonFields,
  /** How long one value may take over a link with a short round trip. Milliseconds. */
  withinMs: v.optional(count),
});
export type PreviewsRequest = v.InferOutput<typeof previewsRequest>;
/**
 * Null for a key that does not exist, `unchanged` when the caller's preview is current, `slow` for a value that takes
 * too long or is too large.
 */
const previewResult = v.nullable(v.union([keyPreview, v.picklist(['unchanged', 'slow'])]));
export type PreviewResult = v.InferOutput<typeof previewResult>;

/** The last four are those of a Kubernetes object; `object` is its name. */
export const valueColumns = [
  'value',
  'size',
  'revision',
  'lease',
  'kind',
  'namespace',
  'object',
  'uid',
] as const;
export const sortColumn = v.union([v.picklist(valueColumns), v.object({ field: jsonField })]);
export type SortColumn = v.InferOutput<typeof sortColumn>;

/** How far a sorted folder is. Until `isSorted`, its rows are in the tree's order. After a failure it retries by itself. */
export const sorting = v.object({ read: count, isSorted: v.boolean(), failure: v.nullable(failureValue) });
export type Sorting = v.InferOutput<typeof sorting>;

/** Procedures that read the values of many keys. None is recorded in the etcdctl log. */
export const contents = {
  /**
   * The previews of some keys. Costs a read of each with its whole value, unless it is unchanged. After a second it
   * answers only for the first keys, at least one.
   */
  valuePreviews: procedure.input(previewsRequest).output(v.array(previewResult)),
  /** Recognises a store by a few of its values. What the user may not read counts as absent. */
  store: procedure.input(v.object(ofConnection)).output(storeKind),
  /** Made-up keys in the manner of well-known programs, with the IDs of their leases. Writes nothing. */
  samples: procedure.output(v.array(v.object({ key: bytes, value: bytes, lease: v.nullable(v.string()) }))),
  /** Counts the keys with a prefix that have a lease. Reads all their values, because etcd 3.7 tells no lease without them. */
  countLeased: procedure.input(keyPlace).output(count),
  /** The same for a count that the user did not ask for: null as soon as the folder is beyond `MAX_PEEKED`. */
  peekLeased: procedure.input(keyPlace).output(v.nullable(count)),
};

/** The largest folder whose leased keys are counted automatically. */
export const MAX_PEEKED = { keys: 200, bytes: 512 * 1024 } as const;
