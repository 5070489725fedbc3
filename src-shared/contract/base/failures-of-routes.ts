/** The failures of routes. See `failures.ts`. */
export const routeFailures = {} as const;
