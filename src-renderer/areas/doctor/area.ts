import { Square } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import DoctorArea from './DoctorArea.vue';

export const doctorArea: Area = {
  id: 'doctor',
  view: { place: 'rail', title: 'doctor.title', icon: Square, component: DoctorArea },
};
