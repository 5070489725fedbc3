import * as v from 'valibot';
import { live } from './base/procedures';

export const snapshotsState = v.object({ since: v.string() });

export const snapshots = {
  /** The state of the area. */
  watch: live(v.object({}), snapshotsState),
};

export const snapshotsJobs = {} as const;
