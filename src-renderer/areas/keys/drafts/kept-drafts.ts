import { fromText, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, shallowReactive, watch } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { type OrphanedEdit, useOrphanedEdits } from '../../../connection/orphaned-edits';
import { t } from '../../../i18n/text';
import { cancellableCalls } from '../../../rpc/cancellable';
import { showToast } from '../../../ui/overlays/toast';
import { formatNumber } from '../../../words/format';
import { type CreateInput, hasInput, isFormOf, useCreateForms } from './create-form';
import type { Draft } from './drafts';
import { useSubtreeDrafts } from './subtree-drafts';

/** An unsaved edit, and where its key is. */
export interface KeptDraft {
  readonly connection: ConnectionRef;
  /** The connection's last name: the only one left after the connection is removed. */
  readonly connectionName: string;
  readonly draft: Draft;
  /**
   * The name of the form where it was typed as a new key, on a connection that is removed now: the form cannot be
   * opened any more. Null for an edit of a key.
   */
  readonly form: string | null;
  /** Identifies the edit of a folder as YAML. The draft's key is then the folder's prefix. */
  readonly folder?: string;
  /** Identifies an edit from another area; see `useOrphanedEdits`. */
  readonly orphan?: string;
}

/** The unsaved edits of all connections, until they are saved or discarded. Says once when a connection that has some is removed. */
export function useKeptDrafts() {
  const current = useConnection();
  const forms = useCreateForms();
  const subtrees = useSubtreeDrafts();
  const orphaned = useOrphanedEdits();
  const kept = shallowReactive(new Map<string, Pick<KeptDraft, 'connection' | 'draft'>>());
  const idOf = (connection: ConnectionRef, key: Uint8Array) => `${nameOf(connection)} ${toText(key)}`;

  /** Every connection since the window opened, by its last name. */
  const seen = shallowReactive(new Map<string, { readonly ref: ConnectionRef; readonly name: string }>());
  watch(
    () => current.connections,
    (all) => {
      for (const { ref, name } of all) {
        if (seen.get(nameOf(ref))?.name !== name) seen.set(nameOf(ref), { ref, name });
      }
    },
    { immediate: true, flush: 'sync' },
  );
  const lastName = (connection: ConnectionRef) => seen.get(nameOf(connection))?.name ?? '';

  function draftOf(connection: ConnectionRef, key: Uint8Array): Draft | null {
    return kept.size === 0 ? null : (kept.get(idOf(connection, key))?.draft ?? null);
  }
  /** Keeps the unsaved edit of a key; null drops it. */
  function keepDraft(connection: ConnectionRef, key: Uint8Array, draft: Draft | null): void {
    const id = idOf(connection, key);
    if (draft) kept.set(id, { connection, draft });
    else kept.delete(id);
  }

  const saves = cancellableCalls();
  /** Saves the edit of a key by `save`, whose signal aborts when the edit is discarded. The result is then null. */
  const saveDraft = <T>(
    connection: ConnectionRef,
    key: Uint8Array,
    save: (discarded: AbortSignal) => Promise<T>,
  ) => saves.run(idOf(connection, key), save);
  const isSaving = (connection: ConnectionRef, key: Uint8Array) => saves.has(idOf(connection, key));
  /** Drops the edit of a key, and takes back its save, unless that was sent. */
  function discardDraft(connection: ConnectionRef, key: Uint8Array): void {
    saves.cancel(idOf(connection, key));
    keepDraft(connection, key, null);
  }
  /** Drops an edit, whether of a key that exists, of a new one, or of a folder. */
  function discard({ connection, draft, form, folder, orphan }: KeptDraft): void {
    if (form !== null) forms.clear(form);
    else if (folder) subtrees.discard(folder);
    else if (orphan) orphaned.all.delete(orphan);
    else discardDraft(connection, draft.key);
  }

  const edits = computed<readonly KeptDraft[]>(() =>
    [...kept.values()].map((each) => ({
      ...each,
      connectionName: lastName(each.connection),
      form: null,
    })),
  );
  /** What was typed in the forms for new keys of removed connections. */
  const newKeys = computed<readonly KeptDraft[]>(() =>
    [...seen.values()]
      .filter(({ ref: connection }) => current.isRemoved(connection))
      .flatMap(({ ref: connection, name: connectionName }) =>
        forms.all().flatMap(([form, input]) => {
          if (!isFormOf(connection, form) || !hasInput(input)) return [];
          const draft = draftOfNew(input);
          return draft ? { connection, connectionName, draft, form } : [];
        }),
      ),
  );
  const folders = computed<readonly KeptDraft[]>(() =>
    [...subtrees.drafts].map(([folder, { connection, prefix, text }]) => ({
      connection,
      connectionName: lastName(connection),
      draft: { key: prefix, base: null, mode: 'yaml', text, bytes: null },
      form: null,
      folder,
    })),
  );
  const ofOtherAreas = computed<readonly KeptDraft[]>(() =>
    [...orphaned.all].map(([orphan, edit]) => ({
      connection: edit.connection,
      connectionName: lastName(edit.connection),
      draft: draftOfOrphan(edit),
      form: null,
      orphan,
    })),
  );
  const drafts = computed(() => [...edits.value, ...folders.value, ...newKeys.value, ...ofOtherAreas.value]);
  /** The edits on removed connections, by connection. */
  const orphans = computed(() => {
    const found = new Map<string, KeptDraft[]>();
    for (const each of drafts.value) {
      if (!current.isRemoved(each.connection)) continue;
      const name = nameOf(each.connection);
      found.set(name, [...(found.get(name) ?? []), each]);
    }
    return found;
  });
  watch(orphans, (now, before) => {
    for (const [name, edits] of now) {
      const [first] = edits;
      if (!first || before.has(name)) continue;
      const title = t('keys.unsaved.orphaned', { name: first.connectionName });
      const n = formatNumber(edits.length);
      showToast({ tone: 'warn', title, text: t('keys.unsaved.orphanedText', { n }, edits.length) });
    }
  });

  return { drafts, draftOf, keepDraft, saveDraft, isSaving, discardDraft, discard };
}

/** What was typed as a new key. */
function draftOfNew({ key, value }: CreateInput): Draft | null {
  return value && { ...value, key: typedBytes(key) };
}

function draftOfOrphan({ key, value }: OrphanedEdit): Draft {
  return {
    key: typedBytes(key),
    base: null,
    mode: 'text',
    text: value,
    bytes: typedBytes(value),
  };
}

/** Escaped text that is not valid yet is taken literally. */
function typedBytes(text: string): Uint8Array {
  const read = fromText(text);
  return read.ok ? read.bytes : new TextEncoder().encode(text);
}
