/** The failures of history. See `failures.ts`. */
export const historyFailures = {} as const;
