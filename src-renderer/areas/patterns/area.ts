import { Blocks } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import { registerPatternCommands } from './commands';
import PlaygroundStrip from './playground/PlaygroundStrip.vue';

export const patternsArea: Area = {
  id: 'patterns',
  view: {
    place: 'rail',
    title: 'patterns.title',
    icon: Blocks,
    needsCluster: true,
    component: defineAsyncComponent(() => import('./PatternsArea.vue')),
  },
  always: renderless(registerPatternCommands),
  ofCluster: { belowRing: PlaygroundStrip },
  onStage: { below: defineAsyncComponent(() => import('./playground/PlaygroundStage.vue')) },
};
