import type { Area } from '../../navigation/area';

export const checkpointsArea: Area = { id: 'checkpoints' };
