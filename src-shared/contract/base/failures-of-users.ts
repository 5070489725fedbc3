/** The failures of users and roles. See `failures.ts`. */
export const userFailures = {} as const;
