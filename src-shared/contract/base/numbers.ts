import * as v from 'valibot';

export const MAX_INT64 = 2n ** 63n - 1n;

export const count = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A 64-bit revision, version, index or count, in decimal. */
export const decimal = v.pipe(v.string(), v.digits());

/** A revision or version that is sent to etcd, so it must fit a signed 64-bit integer. */
export const int64 = v.pipe(
  v.string(),
  v.check((text) => /^\d{1,19}$/.test(text) && BigInt(text) <= MAX_INT64),
);
