<script setup lang="ts">
import { PlugZap, ScrollText } from '@lucide/vue';
import { computed } from 'vue';
import { failureText } from '../../../i18n/failure-text';
import { following } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiBanner from '../../../ui/UiBanner.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { actionIcons } from './action-look';
import { explanationOf, asRemoved } from './node-text';
import { isJoining, isLeaderlessByCut, type NodeView } from '../../../members/nodes';
import { useMembers } from '../../../members/members';
import { roleHintOf } from '../../../members/role';
import { formatClock } from '../../../words/format';
import { cutOffBy } from '../faults/words';
import { useClusters } from '../state/clusters';
import { useNodeActions } from './use-node-actions';

/** What a node is doing, why, and what the user can do about it. */
const { view } = defineProps<{ view: NodeView }>();
const clusters = useClusters();
const { possible, run, menu } = useNodeActions();

const members = useMembers();
const size = computed(() => Math.max(clusters.current?.nodes.length ?? 0, members.state?.list?.length ?? 0));
const roleHint = computed(() => roleHintOf(view.role, size.value));
/** How far a node is that joined just now. */
const votesSoon = computed(() => {
  if (view.role !== 'learner' || view.node.joins !== 'voter') return null;
  const n = Number(view.behind ?? 0n);
  return n > 0 ? t('local.members.catchingUp', { n }, n) : t('local.members.votesSoon');
});
const explanation = computed(() => {
  const { node } = view;
  const told = explanationOf(node.state, size.value, node.joins && (isJoining(node) ? 'now' : 'later'));
  return node.isRemoved ? asRemoved(told) : told;
});
/** What cut it off has a banner of its own, which says why there is no leader. */
const isExplained = computed(() => isLeaderlessByCut(view));
const cut = computed(() => {
  const cause = view.isCutOff && clusters.current ? cutOffBy(clusters.current, view.node.name) : null;
  if (!cause) return null;
  const node = cause.fault.kind === 'cut-off' ? cause.fault.node : view.node.name;
  return {
    id: cause.id,
    text: t(`local.faults.since.${cause.fault.kind}`, { node, at: formatClock(cause.at) }),
  };
});
function heal(id: string): void {
  if (clusters.current) void clusters.heal(clusters.current.id, id);
}
const cutting = computed(() =>
  menu(view, ['cutOff']).flatMap((item) => (item.kind === 'item' ? [item] : [])),
);
/** Start is not highlighted for a removed node: it helps only after the data or the members were changed by hand. */
function variantOf(action: string) {
  if (action === 'kill') return 'danger';
  return (action === 'start' || action === 'resume') && !view.node.isRemoved ? 'primary' : 'default';
}
const busy = (action: string) =>
  clusters.current !== null && clusters.busy(`${action} ${clusters.current.id}/${view.node.name}`);
</script>

<template>
  <div class="flex flex-wrap gap-1.5">
    <UiButton
      v-for="action in possible(view)"
      :key="action"
      size="sm"
      :variant="variantOf(action)"
      :icon="actionIcons[action]"
      :busy="busy(action)"
      :title="t(`local.actionHint.${action}`)"
      @click="run(action, view)"
    >
      {{ t(`local.action.${action}`) }}
    </UiButton>
    <UiButton
      v-for="item in cutting"
      :key="item.id"
      size="sm"
      :icon="item.icon"
      :disabled="item.disabled"
      :title="item.hint"
      @click="item.run"
    >
      {{ item.label }}
    </UiButton>
  </div>

  <p v-if="!isExplained">
    <span>{{ t(explanation.what.key, explanation.what.named) }}</span>
    <span v-if="explanation.next">{{ following(t(explanation.next.key, explanation.next.named)) }}</span>
    <span v-if="view.node.state.kind === 'up' && !cut" class="text-ink-muted">{{
      following(t(`members.roleHint.${roleHint}`))
    }}</span>
    <span v-if="votesSoon">{{ following(votesSoon) }}</span>
  </p>
  <UiBanner
    v-if="cut"
    tone="warn"
    :title="cut.text"
    :text="t('local.faults.sinceText', { node: view.node.name })"
  >
    <template #actions>
      <UiButton size="sm" :icon="PlugZap" @click="heal(cut.id)">{{ t('local.faults.heal') }}</UiButton>
    </template>
  </UiBanner>
  <UiBanner
    v-if="view.node.diskFails"
    tone="warn"
    :title="t('local.detail.diskFails')"
    :text="t('local.data.diskFailsUntil', { node: view.node.name })"
  />
  <UiFailure v-if="explanation.failure" :error="explanation.failure" />
  <UiBanner
    v-if="explanation.trouble && !isExplained"
    tone="warn"
    :title="t(`local.trouble.${explanation.trouble.kind}.what`)"
    :text="t(explanation.trouble.next)"
  >
    <p v-if="explanation.trouble.failure" class="mt-1 text-ink-muted select-text">
      {{ failureText(explanation.trouble.failure).what }}
    </p>
    <p
      v-if="explanation.trouble.detail"
      class="mt-1 font-mono text-xs break-words text-ink-muted select-text"
    >
      {{ explanation.trouble.detail }}
    </p>
    <template #actions>
      <UiButton size="sm" :icon="ScrollText" @click="run('log', view)">{{ t('local.action.log') }}</UiButton>
    </template>
  </UiBanner>
  <div v-if="explanation.tail.length > 0">
    <h4 class="mb-1 text-sm font-medium text-ink-muted">{{ t('local.detail.lastLines') }}</h4>
    <pre
      class="max-h-40 overflow-auto rounded-md border border-line bg-sunken p-2 font-mono text-xs whitespace-pre-wrap break-all select-text"
      >{{ explanation.tail.join('\n') }}</pre>
  </div>
</template>
