import * as v from 'valibot';
import { live } from './base/procedures';

export const routesState = v.object({ since: v.string() });

export const routes = {
  /** The state of the area. */
  watch: live(v.object({}), routesState),
};
