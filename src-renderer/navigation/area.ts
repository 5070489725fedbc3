import type { AreaName } from '@shared/contract/contract';
import { inject, type Component, type InjectionKey } from 'vue';
import type { TextKey } from '../i18n/text';
import type { ClusterKind } from '../members/cluster-kind';
import type { MenuItem } from '../ui/overlays/menu';
import type { ClusterTabId } from './cluster-tab';

/** What an area shows, and the button that opens it. */
interface Shown {
  /** Key of its name. */
  readonly title: TextKey;
  readonly icon: Component;
  readonly component: Component;
  /** Whether it is about a running cluster, so that a snapshot shows a note in its place. */
  readonly needsCluster?: true;
}

/**
 * What an area adds to the window. Every part is optional: some areas are a view, some a panel, some only
 * dialogs.
 */
export interface Area {
  readonly id: AreaName;
  /** Fills the window. Its button is on the rail, or at the right of the top bar. */
  readonly view?: Shown & { readonly place: 'rail' | 'top' };
  /** Opens in the dock. */
  readonly panel?: Shown;
  /** Its dialogs and actions, mounted once per window whatever is shown. */
  readonly always?: Component;
  /** Mounted like `always`: dialogs that are large enough to be `deferred` until one is asked for. */
  readonly dialogs?: Component;
  /** What the cluster view shows for one kind of connection. */
  readonly clusterKind?: ClusterKind;
  /** Takes the place of the cluster view for a snapshot file. `useMenu` is that of a `ClusterKind`. */
  readonly ofSnapshot?: { readonly view: Component; readonly useMenu: ClusterKind['useMenu'] };
  /** A tab of the Cluster area. It is mounted while it is shown, in a panel that scrolls, and stays when the connection changes. */
  readonly clusterTab?: {
    readonly id: Exclude<ClusterTabId, 'overview'>;
    readonly title: TextKey;
    readonly component: Component;
  };
  /** A `<section>` of the Storage tab, with its own heading. It is mounted anew for each connection. */
  readonly storageSection?: Component;
  /** Shown in the cluster view while there are no connections. */
  readonly start?: Component;
  /**
   * Asks for a lease in the forms of other areas. Its props are those of a `UiTextInput`; its model is the text of an
   * ID, or '' for no lease.
   */
  readonly leaseField?: Component;
  /** Counts a lease down in other areas. Its prop `lease` is the ID in hex. */
  readonly leaseTime?: Component;
  /**
   * Dialogs about a `path` of the key tree: who may use it (a key, unless it `isFolder`), and a new user for it. They also take
   * `v-model:open` and the `connection`.
   */
  readonly keyAccess?: { readonly holders: Component; readonly service: Component };
  /** What the area adds to the view of every cluster. */
  readonly ofCluster?: {
    /** A button in the header. */
    readonly inHeader?: Component;
    /** Renders nothing when there is nothing to show. */
    readonly belowRing?: Component;
    /** Called in the view's setup: entries at the top of the cluster's menu. */
    readonly useMenu?: () => () => readonly MenuItem[];
  };
  /** What it adds while a cluster is presented: beside the ring, or below everything. Their prop is `connection`. */
  readonly onStage?: { readonly beside?: Component; readonly below?: Component };
  /** Shown above the cluster view at all times, for important notices. Renders nothing when there are none. */
  readonly notice?: Component;
}

/** Provided once by the window: the list from `areas.ts`. */
export const areasKey: InjectionKey<readonly Area[]> = Symbol('areas');

/** All areas of the window, so that an area can show parts of others without knowing them. */
export function useAreas(): readonly Area[] {
  return inject(areasKey, []);
}
