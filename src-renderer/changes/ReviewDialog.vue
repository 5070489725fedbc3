<script setup lang="ts">
import { ArrowLeftRight, ArrowRight } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { Collisions } from '@shared/contract/changes';
import { computed, nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import { isShortcut } from '../actions/shortcut';
import UnlockButton from '../connection/UnlockButton.vue';
import { isSameConnection, nameOf } from '../connection/choice';
import { connectionName } from '../connection/connection-name';
import KubernetesWarning from '../connection/KubernetesWarning.vue';
import { useConnection } from '../connection/current';
import { toWriteIn } from '../connection/needs';
import { refusalAt } from '../connection/refusal';
import { isRecognised, recogniseStore } from '../connection/store-kind';
import { t } from '../i18n/text';
import UnfinishedJobs from '../jobs/UnfinishedJobs.vue';
import UiButton from '../ui/buttons/UiButton.vue';
import UiTextInput from '../ui/form/UiTextInput.vue';
import UiDialog from '../ui/overlays/UiDialog.vue';
import UiFailure from '../ui/UiFailure.vue';
import { formatClock, formatNumber, shortened, shortenedToEnd } from '../words/format';
import { useApplying } from './applying';
import ChangeButtons from './ChangeButtons.vue';
import ChangeOutcome from './ChangeOutcome.vue';
import { useJournal, whatText } from './journal';
import PlaceName from './PlaceName.vue';
import { placesOf, swapped, touchedBy } from './places';
import { usePlan } from './plan';
import PlanView from './PlanView.vue';
import PlanWait from './PlanWait.vue';
import { closeReview, type Review } from './review';
import { countOf } from './row-kinds';
import { applyText, caveatsOf, mustType, refusalOf, whyEmpty, writingText } from './verdict';

/** Shows all that a change will do, then applies the checked rows as a job. Remounted for each review. */
const { review } = defineProps<{ review: Review }>();
const journal = useJournal();
const nameField = useId();
const plan = usePlan(review.request);
const { request, ready, latest } = plan;
const { busy, error, job, apply, forget } = useApplying(review);

const earlier = computed(() => ('change' in request.value ? journal.find(request.value.change) : null));
const places = computed(() =>
  placesOf(request.value, latest.value?.connection ?? earlier.value?.connection ?? null),
);
const target = computed(() => (places.value.to?.kind === 'connection' ? places.value.to.connection : null));
const name = computed(() => (target.value ? connectionName(target.value) : ''));
const reversed = computed(() => (review.instead ? null : swapped(request.value)));
/** Between two folders of one cluster, its name would not tell which side is written. */
const written = computed(() => {
  const cluster = shortened(name.value, 40);
  const { from, to } = places.value;
  const isWithin =
    reversed.value && from?.kind === 'connection' && isSameConnection(from.connection, target.value);
  return isWithin && to
    ? t('changes.apply.folder', { prefix: shortenedToEnd(toText(to.prefix), 24), name: cluster })
    : cluster;
});
const touched = computed(() => touchedBy(request.value));

/** Nothing is applied before the warning about a Kubernetes store has had its chance to appear. */
const storeChecks = ref(0);
watch(
  target,
  async (connection) => {
    if (!connection || isRecognised(connection)) return;
    storeChecks.value++;
    await recogniseStore(connection);
    storeChecks.value--;
  },
  { immediate: true },
);

const typed = ref('');
function planAgain(next = request.value): void {
  forget();
  typed.value = '';
  plan.planAgain(next);
}
function setCollisions(collisions: Collisions): void {
  if ('collisions' in request.value) planAgain({ ...request.value, collisions });
}

const all = useConnection();
const isTargetLocked = computed(() => target.value !== null && all.isReadOnly(target.value));
const targetRefusal = computed(
  () => target.value && refusalAt(target.value, toWriteIn(places.value.to?.prefix)),
);
// A plan that was made for a locked connection has nothing to write with.
watch(isTargetLocked, (isLocked) => {
  if (!isLocked && latest.value?.writing?.kind === 'readOnly') planAgain();
});

const waiting = computed(() => ({
  planning: plan.planning.value,
  error: plan.error.value,
  isEmpty: ready.value !== null,
}));
const isSmall = computed(() => job.value !== null || (!latest.value && Boolean(plan.error.value)));
const notes = computed(() => [
  ...(review.notes ?? []),
  ...(ready.value ? caveatsOf(ready.value) : []),
  ...(plan.isChoiceLost.value ? [t('changes.review.choiceLost')] : []),
]);
const refusal = computed(() => {
  if (!ready.value) return null;
  if (review.instead) return whyEmpty(ready.value);
  return refusalOf(ready.value) ?? targetRefusal.value;
});
/** The last text stays while the engine works out the next one, so that it does not flicker at each click. */
const writing = computed<string>((last) => (ready.value?.writing ? writingText(ready.value) : (last ?? '')));
const asksName = computed(
  () => ready.value !== null && !refusal.value && !review.instead && mustType(ready.value),
);
const canApply = computed(
  () =>
    plan.isSettled.value &&
    storeChecks.value === 0 &&
    !refusal.value &&
    (!asksName.value || typed.value === name.value),
);
const hasChanges = computed(() => latest.value !== null && countOf(latest.value.counts, 'all') > 0);
const isDestructive = computed(
  () =>
    latest.value !== null && !review.instead && (latest.value.kind === 'delete' || mustType(latest.value)),
);

function confirm(): void {
  if (ready.value && canApply.value) void apply(ready.value);
}
function onKeydown(event: KeyboardEvent): void {
  if (!isShortcut('Mod+Enter', event) || event.repeat) return;
  event.preventDefault();
  confirm();
}

/** Then the change is reviewed from its start, not continued. */
const wroteNothing = computed(
  () =>
    job.value !== null &&
    job.value.status.state !== 'running' &&
    journal.wroteNothing(job.value.about.change),
);
const footer = useTemplateRef<HTMLElement>('footer');
watch(
  () => job.value?.status.state,
  async (state) => {
    if (state === undefined) return;
    plan.close();
    // The pressed button has gone.
    await nextTick();
    footer.value?.querySelector('button')?.focus();
  },
);
</script>

<template>
  <UiDialog open :size="isSmall ? 'md' : 'xl'" :title="review.title" @update:open="closeReview">
    <!-- The keys come from the controls inside, here and in the footer. -->
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <div
      class="flex flex-col gap-2.5"
      :class="{ 'h-[min(600px,calc(var(--window-height)-182px))]': !isSmall }"
      @keydown="onKeydown"
    >
      <div class="flex shrink-0 items-center gap-2" role="group" :aria-label="t('changes.review.where')">
        <template v-if="places.from">
          <PlaceName :place="places.from" />
          <ArrowRight class="size-4 shrink-0 text-ink-faint" aria-hidden="true" />
          <span class="sr-only">{{ t('changes.review.to') }}</span>
        </template>
        <PlaceName v-if="places.to" :place="places.to" />
        <UiButton v-if="reversed && !job" variant="ghost" :icon="ArrowLeftRight" @click="planAgain(reversed)">
          {{ t('changes.review.swap') }}
        </UiButton>
        <p v-if="earlier && !job" class="truncate text-ink-muted">
          {{ t('changes.journal.when', { what: whatText(earlier), time: formatClock(earlier.at) }) }}
        </p>
      </div>
      <ChangeOutcome v-if="job" :job="job" />
      <template v-else>
        <template v-if="target && hasChanges">
          <KubernetesWarning :key="nameOf(target)" :connection="target" />
          <UnfinishedJobs v-if="touched && !busy" v-bind="touched" />
        </template>
        <p v-for="note in notes" :key="note" class="text-sm text-warn" role="status">{{ note }}</p>
        <PlanView
          v-if="latest"
          v-bind="places"
          :plan="latest"
          :is-current="ready !== null"
          :request="request"
          :asks-collisions="!review.instead"
          @check="plan.check"
          @collisions="setCollisions"
        >
          <PlanWait v-bind="waiting" @again="planAgain()" />
        </PlanView>
        <PlanWait v-else v-bind="waiting" @again="planAgain()" />
        <label
          v-if="asksName && ready"
          :for="nameField"
          class="flex shrink-0 items-center justify-end gap-2.5"
        >
          {{ t('changes.review.type', { name, n: formatNumber(ready.checked.removed) }) }}
          <UiTextInput :id="nameField" v-model="typed" class="max-w-56" @keydown.enter.exact="confirm" />
        </label>
        <UiFailure v-if="error" :error="error">
          <template #actions>
            <UiButton size="sm" @click="planAgain()">{{ t('changes.review.again') }}</UiButton>
          </template>
        </UiFailure>
      </template>
    </div>
    <template #footer>
      <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
      <div ref="footer" class="flex min-w-0 flex-1 items-center justify-end gap-2" @keydown="onKeydown">
        <p v-if="ready && !job" class="mr-auto min-w-0 text-sm text-ink-muted" role="status">
          <template v-if="refusal">{{ refusal }}</template>
          <template v-else-if="!review.instead">
            {{ writing }}
            <span v-if="ready.canUndo">{{ t('changes.verdict.undo') }}</span>
            <strong v-else class="font-medium text-danger">{{ t('changes.verdict.noUndo') }}</strong>
          </template>
        </p>
        <UiButton @click="closeReview">{{
          t(job || busy || (latest && !hasChanges) ? 'ui.close' : 'ui.cancel')
        }}</UiButton>
        <UnlockButton v-if="target && hasChanges && !job" :connection="target" />
        <UiButton v-if="wroteNothing" variant="primary" @click="planAgain()">
          {{ t('changes.review.again') }}
        </UiButton>
        <ChangeButtons v-else-if="job" :id="job.about.change" size="md" />
        <UiButton
          v-else-if="latest && hasChanges"
          class="transition-opacity! disabled:delay-200"
          :variant="isDestructive ? 'danger' : 'primary'"
          :busy="busy"
          :disabled="!canApply"
          @click="confirm"
        >
          {{ review.instead?.label ?? applyText(latest, written) }}
        </UiButton>
      </div>
    </template>
  </UiDialog>
</template>
