import * as v from 'valibot';
import { live } from './base/procedures';

export const doctorState = v.object({ since: v.string() });

export const doctor = {
  /** The state of the area. */
  watch: live(v.object({}), doctorState),
};
