/** The failures of backups. See `failures.ts`. */
export const backupFailures = {} as const;
