/** The failures of storage. See `failures.ts`. */
export const storageFailures = {} as const;
