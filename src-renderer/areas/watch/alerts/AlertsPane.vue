<script setup lang="ts">
import { Bell, Plus } from '@lucide/vue';
import type { WatchOptions } from '@shared/contract/watch';
import type { AlertRule } from '@shared/contract/watch-rules';
import { computed, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiEmpty from '../../../ui/UiEmpty.vue';
import { announceFailure } from '../../../words/announce';
import { useWatchFilter } from '../filter/filter';
import UiSidePane from '../../../ui/UiSidePane.vue';
import AlertDialog from './AlertDialog.vue';
import AlertItem from './AlertItem.vue';
import { useAlerts } from './alerts';

/** The alerts of a watch. A new one starts from the filter, so a rule can be tried on the log first. */
const { watch, options } = defineProps<{ watch: string; options: WatchOptions }>();
const emit = defineEmits<{ show: [seq: number] }>();
const filter = useWatchFilter();
const all = useAlerts();
const alerts = computed(() => all.of(watch));
const edited = shallowRef<{ watch: string; alert: string | null; rule: AlertRule } | null>(null);

function add(): void {
  const { changes, condition } = filter.applied;
  const rule = { name: '', changes, condition, quietSeconds: 60, notifies: true, sounds: false, command: '' };
  edited.value = { watch, alert: null, rule };
}
const remove = (alert: string) => engine.watch.removeAlert({ watch, alert }).catch(announceFailure);
</script>

<template>
  <UiSidePane :title="t('watch.alert.title')">
    <template #actions>
      <UiButton size="sm" :icon="Plus" @click="add">{{ t('watch.alert.new') }}</UiButton>
    </template>
    <ul v-if="alerts.length > 0" class="min-h-0 overflow-y-auto">
      <AlertItem
        v-for="each in alerts"
        :key="each.id"
        :alert="each"
        @edit="edited = { watch, alert: each.id, rule: each.rule }"
        @remove="remove(each.id)"
        @show="(seq) => emit('show', seq)"
      />
    </ul>
    <UiEmpty v-else :icon="Bell" :title="t('watch.alert.none')" :text="t('watch.alert.noneText')" />
    <AlertDialog
      v-if="edited"
      v-bind="edited"
      :options="options"
      :has-search="filter.typed !== ''"
      @done="edited = null"
    />
  </UiSidePane>
</template>
