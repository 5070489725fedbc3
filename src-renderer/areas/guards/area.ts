import type { Area } from '../../navigation/area';
import GuardDialogs from './GuardDialogs.vue';

export const guardsArea: Area = { id: 'guards', always: GuardDialogs };
