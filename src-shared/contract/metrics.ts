import * as v from 'valibot';
import { live } from './base/procedures';

export const metricsState = v.object({ since: v.string() });

export const metrics = {
  /** The state of the area. */
  watch: live(v.object({}), metricsState),
};
