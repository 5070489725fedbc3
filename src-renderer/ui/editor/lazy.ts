import { defineAsyncComponent } from 'vue';

// Defined once: a definition for each editor would wait for its import again, and show "Loading" for a frame.
export const CodeEditor = defineAsyncComponent(() => import('./CodeEditor.vue'));
export const DiffView = defineAsyncComponent(() => import('./DiffView.vue'));
