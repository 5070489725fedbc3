import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import SnapshotsArea from './SnapshotsArea.vue';

export const snapshotsArea: Area = {
  id: 'snapshots',
  view: { place: 'rail', title: 'snapshots.title', icon: Square, component: SnapshotsArea },
};
