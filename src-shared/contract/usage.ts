import * as v from 'valibot';
import { live } from './base/procedures';

export const usageState = v.object({ since: v.string() });

export const usage = {
  /** The state of the area. */
  watch: live(v.object({}), usageState),
};

export const usageJobs = {} as const;
