<script setup lang="ts">
import type { Pattern, PlayClient } from '@shared/contract/playground';
import { computed } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { t, type TextsIn } from '../../../i18n/text';
import UiContextMenu from '../../../ui/overlays/UiContextMenu.vue';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import UiEndpoint from '../../../ui/UiEndpoint.vue';
import { formatNumber } from '../../../words/format';
import LeaseLeft from '../site/LeaseLeft.vue';
import { useClientActions } from './client-actions';
import { lookOf } from './client-look';
import UiRemedy from '../../../ui/UiRemedy.vue';

/** A client with its lease and its key. `latest` is the revision of the configuration's last change, where that is known. */
const { pattern, client, latest } = defineProps<{
  pattern: Pattern;
  client: PlayClient;
  latest?: string | undefined;
}>();
const actions = useClientActions(pattern);
const menu = computed(() => actions.menu(client));
const look = computed(() => lookOf(client));

interface Fact {
  readonly id: TextsIn<'playground.fact'>;
  readonly text: string | null | undefined;
  readonly isBad?: boolean;
}

const facts = computed((): readonly Fact[] => {
  const { role, belief, isKeyGone } = client;
  const answered = { id: 'answered', text: formatNumber(belief.answered) } as const;
  if (role === 'consumer')
    return [
      { id: 'known', text: t('patterns.instances', {}, belief.known) },
      answered,
      { id: 'failed', text: formatNumber(belief.failed), isBad: belief.failed > 0 },
    ];
  if (role === 'app') {
    const isBad = belief.revision !== null && BigInt(belief.revision) < BigInt(latest ?? 0);
    return [
      { id: 'says', text: belief.says },
      { id: 'revision', text: isBad ? t('playground.behind', belief) : belief.revision, isBad },
    ];
  }
  return [
    { id: 'lease', text: belief.lease },
    { id: 'key', text: isKeyGone ? t('playground.keyGone') : belief.key?.name, isBad: isKeyGone },
    role === 'instance' ? answered : { id: 'token', text: belief.key?.token },
  ];
});
</script>

<template>
  <UiContextMenu :label="t('playground.menu', client)" :items="menu">
    <li
      class="min-w-0 rounded-lg border bg-surface px-2.5 pt-1 pb-2"
      :class="look.border"
      :aria-label="client.name"
    >
      <div class="-mr-1.5 flex items-center gap-1.5">
        <component :is="look.icon" class="size-4 shrink-0" :class="look.ink" aria-hidden="true" />
        <span
          class="flex-1 truncate font-semibold"
          :data-hint="client.pid === null ? undefined : t('playground.process', client)"
          >{{ client.name }}</span
        >
        <UiMenu size="sm" align="end" :label="t('playground.menu', client)" :items="menu" />
      </div>
      <p class="pb-1 text-sm" :class="look.ink">
        {{ look.text
        }}<strong v-if="look.mistake" class="font-medium text-danger"> · {{ look.mistake }}</strong>
      </p>
      <p
        v-if="client.condition === 'running' && client.belief.refusal"
        class="pb-1 text-xs break-words text-ink-muted"
      >
        {{ failureSentence(client.belief.refusal) }}
        <UiRemedy :error="client.belief.refusal" />
      </p>
      <dl class="grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-2 text-sm">
        <template v-for="{ id, text, isBad } in facts" :key="id">
          <dt class="text-ink-muted">{{ t(`playground.fact.${id}`) }}</dt>
          <dd class="truncate" :class="{ 'text-danger': isBad, 'font-mono text-xs': id === 'key' && !isBad }">
            <LeaseLeft v-if="id === 'lease' && text" :lease="text" />
            <span v-else-if="id === 'key' && text" class="flex"><UiEndpoint :text="text" /></span>
            <template v-else>{{ text || '–' }}</template>
          </dd>
        </template>
      </dl>
    </li>
  </UiContextMenu>
</template>
