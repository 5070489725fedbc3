import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { SubtreeKey } from '@shared/contract/keys';
import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import { cancellableCalls } from '../../../rpc/cancellable';

/** A folder as it was read. Its keys are named without its prefix. */
export interface Subtree {
  readonly keys: ReadonlyMap<string, SubtreeKey>;
  readonly texts: ReadonlyMap<string, string>;
  readonly yaml: string;
}

interface SubtreeDraft {
  readonly connection: ConnectionRef;
  readonly prefix: Uint8Array;
  /** Where the text nests. The tree may have another delimiter by now. */
  readonly delimiter: string;
  readonly base: Subtree;
  readonly text: string;
}

/** The unsaved edits of folders. They outlast their dialog, so that Escape loses nothing. */
export const useSubtreeDrafts = defineStore('subtree-drafts', () => {
  const drafts = shallowReactive(new Map<string, SubtreeDraft>());
  const saves = cancellableCalls();
  /** Drops an edit, and takes back its save, unless that was sent. */
  function discard(id: string): void {
    saves.cancel(id);
    drafts.delete(id);
  }
  return { drafts, saves, discard };
});
