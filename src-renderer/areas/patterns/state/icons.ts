import { Lock, Radar, SlidersHorizontal, Vote } from '@lucide/vue';

export const patternIcons = { discovery: Radar, config: SlidersHorizontal, election: Vote, lock: Lock };
