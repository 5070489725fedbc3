import * as v from 'valibot';
import { bytes } from './base/bytes';
import { count } from './base/numbers';
import { live } from './base/procedures';

const paths = v.object({ keys: v.array(bytes), folders: v.array(bytes) });

/** Keys and folders, and what was taken out of them. For each key, the nearest of these entries decides. */
const picked = v.object({ ...paths.entries, except: paths });
export type Picked = v.InferOutput<typeof picked>;

/** How many keys of an open tree are picked. Asks nothing of the cluster. NOT_FOUND when the tree is not open. */
export const pickedCount = live(v.object({ tree: v.string(), ...picked.entries }), count);
