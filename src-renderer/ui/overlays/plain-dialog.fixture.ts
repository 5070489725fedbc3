/** Stands in for UiDialog in a test, and renders a dialog in place. */
export const plainDialog = {
  props: { open: Boolean, title: String },
  emits: ['update:open'],
  template: '<div v-if="open" role="dialog" :aria-label="title"><slot /><slot name="footer" /></div>',
};
