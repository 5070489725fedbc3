<script setup lang="ts">
import { CircleCheck, CircleDashed } from '@lucide/vue';
import { type MembersState, NO_MEMBER } from '@shared/contract/members';
import { computed, reactive, watch } from 'vue';
import { useUnderWay } from '../../actions/under-way';
import { useConnection } from '../../connection/current';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { alarmsOf, hiddenAlarmsOf } from '../../members/alarms';
import { bytesText } from '../../members/figures';
import { engine } from '../../rpc/engine';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import { showToast } from '../../ui/overlays/toast';
import { formatBytes, formatQuota, shortened } from '../../words/format';

/** The alarms of a cluster: which members raised them, what to do in which order, and what of that is done already. */
const { state } = defineProps<{ state: MembersState | null }>();
const connection = useConnection();
const underWay = useUnderWay();
/** A step belongs to the connection where it began. */
const nameOf = (step: string) => `alarm ${JSON.stringify(connection.ref)} ${step}`;
const busy = (step: string) => underWay.busy(nameOf(step));

const alarms = computed(() => alarmsOf(state));
const noSpace = computed(() => alarms.value.filter(({ alarm }) => alarm.kind === 'nospace'));
const corrupt = computed(() => alarms.value.filter(({ alarm }) => alarm.kind === 'corrupt'));
const namesOf = (some: readonly { readonly name: string }[]) =>
  shortened(formatList(some.map(({ name }) => name)), 500);

/** The members that answer, with the space that they have taken. */
const members = computed(() =>
  (state?.rows ?? []).flatMap(({ endpoint, name, status, failure }) =>
    status && failure === null ? [{ endpoint, name, ...status }] : [],
  ),
);

/** Steps that were taken here since the alarm was raised. */
const taken = reactive(new Set<string>());
/** Only a member that answers can show that the alarm has ended; during its defragmentation it does not answer. */
const hasEnded = computed(() => members.value.length > 0 && noSpace.value.length === 0);
watch(
  () => `${JSON.stringify(connection.ref)} ${hasEnded.value}`,
  () => taken.clear(),
);

/** The voters that do not answer, or that no endpoint leads to. */
const unreached = computed(() =>
  (state?.voters ?? [])
    .filter((voter) => voter !== '' && members.value.every(({ name }) => name !== voter))
    .map((name) => ({ name })),
);
/** Whether all voters answer, and none of them is a member whose data differs. */
const hasLeft = computed(
  () =>
    state?.voters?.every((voter) => members.value.some(({ name }) => name === voter)) === true &&
    corrupt.value.every(({ alarm }) => members.value.every(({ memberId }) => memberId !== alarm.memberId)),
);
const corruptWords = computed(() =>
  corrupt.value.some(({ alarm }) => alarm.memberId === NO_MEMBER)
    ? { title: t('members.alarm.corruptUnnamed'), text: t('members.alarm.corruptUnnamedText') }
    : {
        title: t('members.alarm.corrupt', { members: namesOf(corrupt.value) }, corrupt.value.length),
        text: t(hasLeft.value ? 'members.alarm.corruptLeft' : 'members.alarm.corruptText'),
      },
);
const space = computed(() => {
  const inUse = Math.max(0, ...members.value.flatMap(({ dbSizeInUse }) => dbSizeInUse ?? []));
  const quota = members.value.map(({ dbSizeQuota }) => dbSizeQuota ?? 0).find((bytes) => bytes > 0) ?? null;
  return quota === null
    ? t('members.alarm.inUse', { inUse: formatBytes(inUse) })
    : t('members.alarm.inUseOf', { inUse: formatBytes(inUse), quota: formatQuota(quota) });
});

function step(id: string, action: (to: NonNullable<typeof connection.ref>) => Promise<unknown>): void {
  const to = connection.ref;
  if (!to) return;
  const name = nameOf(id);
  void underWay
    .run(name, () => action(to))
    .then((done) => {
      if (done && name === nameOf(id)) taken.add(id);
    });
}
const compact = () => step('compact', (to) => engine.members.compact({ connection: to }));
const defragment = (endpoint: string) =>
  step(`defragment ${endpoint}`, (to) => engine.members.defragment({ connection: to, endpoint }));
function disarm(): void {
  const raised = alarms.value.map(({ alarm }) => alarm);
  step('disarm', async (to) => {
    for (const alarm of raised) await engine.members.disarm({ connection: to, alarm });
    await engine.members.refresh({ connection: to });
    showToast({ tone: 'ok', title: t('members.alarm.disarmed') });
  });
}
</script>

<template>
  <UiBanner
    v-for="kind in hiddenAlarmsOf(state)"
    :key="kind"
    class="mx-3 mb-2 shrink-0"
    tone="danger"
    :title="t(`local.trouble.alarm-${kind}.what`)"
    :text="t('members.alarm.hiddenText')"
  />
  <div v-if="alarms.length > 0" class="flex shrink-0 flex-col gap-2 px-3 pb-2">
    <UiBanner v-if="corrupt.length > 0" tone="danger" :title="corruptWords.title" :text="corruptWords.text">
      <template #actions>
        <UiButton size="sm" :busy="busy('disarm')" @click="disarm">{{ t('members.alarm.disarm') }}</UiButton>
      </template>
    </UiBanner>
    <UiBanner
      v-if="noSpace.length > 0"
      tone="danger"
      :title="t('members.alarm.noSpace', { members: namesOf(noSpace) }, noSpace.length)"
      :text="t('members.alarm.noSpaceText')"
    >
      <ol class="mt-1.5 flex flex-col gap-1.5">
        <li class="flex flex-wrap items-center gap-2">
          <component
            :is="taken.has('compact') ? CircleCheck : CircleDashed"
            class="size-4 shrink-0"
            :class="taken.has('compact') ? 'text-ok' : 'text-ink-faint'"
            aria-hidden="true"
          />
          <span class="min-w-0 flex-1"
            >{{ t('members.alarm.compactStep') }} <span class="text-ink-muted">{{ space }}</span></span
          >
          <span v-if="taken.has('compact')" class="sr-only">{{ t('members.alarm.taken') }}</span>
          <UiButton size="sm" :busy="busy('compact')" @click="compact">
            {{ t('members.alarm.compact') }}
          </UiButton>
        </li>
        <li v-for="each in members" :key="each.endpoint" class="flex flex-wrap items-center gap-2">
          <component
            :is="taken.has(`defragment ${each.endpoint}`) ? CircleCheck : CircleDashed"
            class="size-4 shrink-0"
            :class="taken.has(`defragment ${each.endpoint}`) ? 'text-ok' : 'text-ink-faint'"
            aria-hidden="true"
          />
          <span class="min-w-0 flex-1"
            >{{ t('members.alarm.defragmentStep', { member: each.name }) }}
            <span class="text-ink-muted">{{
              t('members.alarm.size', {
                size: bytesText(each.dbSize),
                inUse: bytesText(each.dbSizeInUse),
              })
            }}</span></span
          >
          <span v-if="taken.has(`defragment ${each.endpoint}`)" class="sr-only">{{
            t('members.alarm.taken')
          }}</span>
          <UiButton size="sm" :busy="busy(`defragment ${each.endpoint}`)" @click="defragment(each.endpoint)">
            {{ t('members.alarm.defragment') }}
          </UiButton>
        </li>
        <li v-if="unreached.length > 0 || !state?.voters" class="flex flex-wrap items-center gap-2">
          <CircleDashed class="size-4 shrink-0 text-ink-faint" aria-hidden="true" />
          <span class="min-w-0 flex-1">{{
            state?.voters
              ? t('members.alarm.unreachedStep', { members: namesOf(unreached) })
              : t('members.alarm.unlistedStep')
          }}</span>
        </li>
        <li class="flex flex-wrap items-center gap-2">
          <CircleDashed class="size-4 shrink-0 text-ink-faint" aria-hidden="true" />
          <span class="min-w-0 flex-1">{{
            t(corrupt.length > 0 ? 'members.alarm.corruptFirst' : 'members.alarm.disarmStep')
          }}</span>
          <UiButton
            v-if="corrupt.length === 0"
            size="sm"
            variant="primary"
            :busy="busy('disarm')"
            @click="disarm"
          >
            {{ t('members.alarm.disarm') }}
          </UiButton>
        </li>
      </ol>
    </UiBanner>
  </div>
</template>
