import type { Area } from '../../navigation/area';

export const clusterFilesArea: Area = { id: 'clusterFiles' };
