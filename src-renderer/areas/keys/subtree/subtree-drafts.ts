import type { KeyValue } from '@shared/contract/keys';
import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import { askBeforeLeaving } from '../../../ui/form/unsaved';
import type { Texts } from './subtree-yaml';

/** A folder as it was read. Its keys are named without its prefix. */
export interface Subtree {
  readonly keys: ReadonlyMap<string, KeyValue>;
  readonly texts: Texts;
  readonly yaml: string;
}

/** The unsaved edits of folders. They outlast their dialog, so that Escape loses nothing. */
export const useSubtreeDrafts = defineStore('subtree-drafts', () => {
  const drafts = shallowReactive(new Map<string, { readonly base: Subtree; readonly text: string }>());
  askBeforeLeaving(() => drafts.size > 0);
  return { drafts };
});
