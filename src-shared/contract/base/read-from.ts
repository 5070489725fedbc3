import * as v from 'valibot';

/** The cluster that answered: its ID in hex. Omitted when it is not known. */
export const clusterId = v.optional(v.pipe(v.string(), v.regex(/^[0-9a-f]+$/)));

/** Where something was read. A write that names it fails with OTHER_CLUSTER once the connection leads elsewhere. */
export const readFrom = v.object({
  clusterId,
  /** Rises each time the connection notices another history, which may have the same cluster ID. */
  epoch: v.optional(v.number()),
});
export type ReadFrom = v.InferOutput<typeof readFrom>;
