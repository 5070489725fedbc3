/** The failures of transactions. See `failures.ts`. */
export const txnFailures = {} as const;
