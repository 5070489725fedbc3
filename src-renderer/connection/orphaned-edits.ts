import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';

/** An unsaved value whose form can no longer be opened, because its connection was deleted. Key and value are escaped text. */
export interface OrphanedEdit {
  readonly connection: ConnectionRef;
  readonly key: string;
  readonly value: string;
}

/** Other areas leave such edits here, each under its own ID, and Keys lists them with its unsaved edits. */
export const useOrphanedEdits = defineStore('orphanedEdits', () => ({
  all: shallowReactive(new Map<string, OrphanedEdit>()),
}));
