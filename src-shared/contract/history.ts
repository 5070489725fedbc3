export const history = {};

/** The jobs of this area, see `jobs.ts`. */
export const historyJobs = {} as const;
