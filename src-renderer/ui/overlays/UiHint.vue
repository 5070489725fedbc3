<script setup lang="ts">
import { TooltipContent, TooltipPortal, TooltipProvider, TooltipRoot, TooltipTrigger } from 'reka-ui';
import { onScopeDispose, watch } from 'vue';
import { Hints, type Hint } from './hints';

/** Shows the hints of the whole window, one at a time: the text in `data-hint` of any element. */
const hints = new Hints();
const listening = new AbortController();
hints.listen(listening.signal);
onScopeDispose(() => listening.abort());

/** What a screen reader says after the element's name, unless the element says the same already. */
const ID = 'hint';
watch(
  () => hints.shown?.element,
  (element, before) => {
    if (before?.getAttribute('aria-describedby') === ID) before.removeAttribute('aria-describedby');
    if (!element || element.hasAttribute('aria-describedby') || isSaid(element)) return;
    element.setAttribute('aria-describedby', ID);
  },
);
function isSaid(element: Hint['element']): boolean {
  const { hint } = element.dataset;
  return ['aria-label', 'aria-description'].some((name) => element.getAttribute(name) === hint);
}
</script>

<template>
  <TooltipProvider>
    <TooltipRoot :open="hints.shown !== null" @update:open="(open) => open || hints.close()">
      <TooltipTrigger as="span" hidden v-bind="hints.shown ? { reference: hints.shown.element } : {}" />
      <TooltipPortal>
        <TooltipContent
          data-hint-text
          :side-offset="6"
          :collision-padding="8"
          class="z-70 max-w-72 animate-[fade-in_100ms] rounded-md border border-line-strong bg-raised px-2 py-1 text-sm whitespace-pre-line text-ink shadow-lift"
          @pointer-down-outside.prevent
        >
          <span :id="ID">{{ hints.shown?.text }}</span>
        </TooltipContent>
      </TooltipPortal>
    </TooltipRoot>
  </TooltipProvider>
</template>
