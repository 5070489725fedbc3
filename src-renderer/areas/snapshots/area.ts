import type { Area } from '../../navigation/area';

export const snapshotsArea: Area = { id: 'snapshots' };
