/** The failures of changes of membership. See `failures.ts`. */
export const memberFailures = {} as const;
