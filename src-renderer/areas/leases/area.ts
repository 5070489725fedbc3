import { Timer } from '@lucide/vue';
import type { Area } from '../../navigation/area';
import { deferred } from '../../navigation/deferred';
import { renderless } from '../../navigation/renderless';
import { announceFailedRenewals } from './failed-renewals';

export const leasesArea: Area = {
  id: 'leases',
  always: renderless(announceFailedRenewals),
  view: {
    place: 'rail',
    title: 'leases.title',
    icon: Timer,
    needsCluster: true,
    component: deferred(() => import('./LeasesArea.vue')),
  },
  leaseField: deferred(() => import('./LeaseField.vue')),
  leaseTime: deferred(() => import('./LeaseTime.vue')),
};
