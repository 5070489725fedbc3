import * as v from 'valibot';
import { live } from './base/procedures';

export const accessState = v.object({ since: v.string() });

export const access = {
  /** The state of the area. */
  watch: live(v.object({}), accessState),
};
