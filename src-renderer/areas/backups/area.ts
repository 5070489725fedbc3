import type { Area } from '../../navigation/area';

export const backupsArea: Area = { id: 'backups' };
