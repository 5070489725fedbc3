import type { ConnectionSource } from '@shared/contract/sources';
import { defineAsyncComponent } from 'vue';
import { useKeys } from '../view/store';

const ExportDialog = defineAsyncComponent(() => import('./ExportDialog.vue'));
const ImportDialog = defineAsyncComponent(() => import('./ImportDialog.vue'));

/** Asks how to export a folder, a selection or a search of the connection that is shown. */
export function openExport(source: ConnectionSource): void {
  useKeys().openDialog(ExportDialog, { source });
}

/** Asks for a file to import into a folder. A file that was `dropped` is chosen already. */
export function openImport(folder: Uint8Array, dropped?: File): void {
  useKeys().openDialog(ImportDialog, { folder, dropped });
}
