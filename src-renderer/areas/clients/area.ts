import type { Area } from '../../navigation/area';

export const clientsArea: Area = { id: 'clients' };
