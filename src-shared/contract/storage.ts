import * as v from 'valibot';
import { live } from './base/procedures';

export const storageState = v.object({ since: v.string() });

export const storage = {
  /** The state of the area. */
  watch: live(v.object({}), storageState),
};

export const storageJobs = {} as const;
