import * as v from 'valibot';
import { live } from './base/procedures';

export const guardsState = v.object({ since: v.string() });

export const guards = {
  /** The state of the area. */
  watch: live(v.object({}), guardsState),
};
