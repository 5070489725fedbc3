import type { Area } from '../../navigation/area';

export const snippetsArea: Area = { id: 'snippets' };
