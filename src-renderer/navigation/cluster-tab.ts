import { readonly, ref } from 'vue';
import { providePlaceParts } from './place-parts';
import { openArea } from './shown-area';

/** The tabs of the Cluster area, in their order. */
export const CLUSTER_TABS = ['overview', 'storage', 'metrics', 'health'] as const;
export type ClusterTabId = (typeof CLUSTER_TABS)[number];

const shown = ref<ClusterTabId>('overview');

/** The tab that the Cluster area shows. */
export const shownClusterTab = readonly(shown);

/** Shows the Cluster area with that tab. */
export function openClusterTab(tab: ClusterTabId): void {
  shown.value = tab;
  openArea('members');
}

/** The tab of that name; Overview for any other name. */
export function clusterTabNamed(name: string | undefined): ClusterTabId {
  return CLUSTER_TABS.find((each) => each === name) ?? 'overview';
}

/** Keeps the tab in the window's place, as `tab=storage`, until the effect scope ends. */
export function provideClusterTabPlace(): void {
  providePlaceParts('members', {
    now: () => (shown.value === 'overview' ? {} : { tab: shown.value }),
    steps: ['tab'],
    show: ({ tab }) => (shown.value = clusterTabNamed(tab)),
  });
}
