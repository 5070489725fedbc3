import { Timer } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { renderless } from '../../navigation/renderless';
import { announceFailedRenewals } from './failed-renewals';
import LeaseField from './LeaseField.vue';
import LeasesArea from './LeasesArea.vue';
import LeaseTime from './LeaseTime.vue';

export const leasesArea: Area = {
  id: 'leases',
  always: renderless(announceFailedRenewals),
  view: { place: 'rail', title: 'leases.title', icon: Timer, needsCluster: true, component: LeasesArea },
  leaseField: LeaseField,
  leaseTime: LeaseTime,
};
