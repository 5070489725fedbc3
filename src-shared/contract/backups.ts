import * as v from 'valibot';
import { live } from './base/procedures';

export const backupsState = v.object({ since: v.string() });

export const backups = {
  /** The state of the area. */
  watch: live(v.object({}), backupsState),
};

export const backupsJobs = {} as const;
