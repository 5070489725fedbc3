import { bytesEqual, fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue } from '@shared/contract/keys';
import { defineStore } from 'pinia';
import { type Component, computed, shallowRef, watch } from 'vue';
import { isSameConnection } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { providePlaceParts } from '../../../navigation/place-parts';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import { hasInput, useCreateForms } from '../drafts/create-form';
import { type KeptDraft, useKeptDrafts } from '../drafts/kept-drafts';
import { usePast } from './past';
import { tooLong } from './paths';
import { createView, type KeysView } from './view';

/** A dialog of the area, and what it is about. */
export type Question =
  | { readonly about: 'dialog'; readonly dialog: Component; readonly props: object }
  | {
      readonly about: 'create';
      readonly prefix: Uint8Array;
      /** The key that the new one is a copy of; null for an empty one. */
      readonly copied: Pick<KeyValue, 'key' | 'value'> | null;
      /** The lease that it begins with. */
      readonly withLease?: string;
    }
  | { readonly about: 'changeLease'; readonly key: KeyValue }
  | { readonly about: 'copyValue'; readonly key: KeyValue }
  | { readonly about: 'schemas'; readonly path: Uint8Array }
  | { readonly about: 'subtree'; readonly prefix: Uint8Array }
  | { readonly about: 'removeKey'; readonly key: Uint8Array }
  | { readonly about: 'removeFolder'; readonly prefix: Uint8Array };

/** What is selected, in the address of the window. */
const PART_OF = { key: 'key', folder: 'prefix' } as const;

/**
 * What the area keeps per connection while it is hidden: the view, and unsaved edits. The engine holds the
 * keys themselves.
 */
export const useKeys = defineStore('keys', () => {
  const current = useConnection();
  const past = usePast();
  const connection = computed(() => past.connection);
  /** A text that identifies the connection, at any revision. */
  const id = computed(() => current.ref && JSON.stringify(current.ref));

  const views = new Map<string, KeysView>();
  function viewOf(name: string): KeysView {
    const known = views.get(name) ?? createView(name);
    views.set(name, known);
    return known;
  }
  // A view holds the last value that it showed.
  watch(
    () => current.connections,
    (_, before) => {
      for (const { ref } of before) if (current.isRemoved(ref)) views.delete(JSON.stringify(ref));
    },
  );
  const view = computed(() => (id.value === null ? null : viewOf(id.value)));

  const { drafts, ...edits } = useKeptDrafts();
  function isOpen({ connection: on, draft, form, folder }: KeptDraft): boolean {
    if (form !== null || folder) return false;
    const open = view.value?.selection.value;
    return open?.kind === 'key' && isSameConnection(on, connection.value) && bytesEqual(open.path, draft.key);
  }
  /** The unsaved edits of all connections, except the one that is open. */
  const unopened = computed(() => drafts.value.filter((each) => !isOpen(each)));
  function showPresent(on: ConnectionRef): void {
    past.show(on, null);
    if (!isSameConnection(on, connection.value)) current.select(on);
  }
  /** Opens a key, and shows its connection. */
  function openKey(on: ConnectionRef, path: Uint8Array): void {
    viewOf(JSON.stringify(on)).select({ kind: 'key', path });
    showPresent(on);
  }

  const asking = shallowRef<Question | null>(null);
  // A question is about a key of the connection that was shown when it was asked.
  watch([id, () => past.revision], () => (asking.value = null), { flush: 'sync' });
  /** Shows a dialog until it closes itself. Besides `props`, it gets `v-model:open` and the `connection`. */
  function openDialog(dialog: Component, props: object = {}): void {
    asking.value = { about: 'dialog', dialog, props };
  }
  /** Opens a folder as YAML, and shows its connection. */
  function openSubtree(on: ConnectionRef, prefix: Uint8Array): void {
    showPresent(on);
    asking.value = { about: 'subtree', prefix };
  }

  providePlaceParts('keys', {
    now() {
      const { selection, typed } = view.value ?? {};
      const open = selection?.value;
      return {
        ...(open && { [PART_OF[open.kind]]: toText(open.path) }),
        ...(typed?.value && { filter: typed.value }),
        ...(past.revision !== null && { revision: past.revision }),
      };
    },
    steps: Object.values(PART_OF),
    show(parts, on) {
      past.show(on, parts['revision']);
      const withLease = parts['new-with-lease'];
      if (withLease !== undefined) {
        asking.value = { about: 'create', prefix: new Uint8Array(0), copied: null, withLease };
        return;
      }
      const to = viewOf(JSON.stringify(on));
      const kind = parts[PART_OF.key] === undefined ? 'folder' : 'key';
      const text = parts[PART_OF[kind]];
      const path = text === undefined ? null : fromText(text);
      if (path?.ok !== false) to.select(path && { kind, path: path.bytes });
      to.search(parts['filter'] ?? '');
      if (path?.ok && !tooLong(path.bytes)) to.reveal(path.bytes);
    },
  });

  const created = useCreateForms();
  askBeforeLeaving(() => drafts.value.length > 0 || created.some(hasInput));

  return { connection, id, view, ...edits, drafts, unopened, openKey, openDialog, openSubtree, asking };
});
