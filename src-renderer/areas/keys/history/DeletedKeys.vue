<script setup lang="ts">
import { Check, History } from '@lucide/vue';
import { toText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { type DeletedKey, MAX_LISTED } from '@shared/contract/history';
import { computed, ref, shallowReactive } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { openReview } from '../../../changes/review';
import { toWriteIn } from '../../../connection/needs';
import { writeRefusal } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { rowIndexOf } from '../../../ui/list/row-index';
import UiVirtualList from '../../../ui/list/UiVirtualList.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import KeyText from '../../../values/KeyText.vue';
import ValueDiff from '../../../values/ValueDiff.vue';
import { formatNumber } from '../../../words/format';
import { useLookback } from './lookback';
import LookbackStatus from './LookbackStatus.vue';
import { usePastValues } from './past-values';
import { useKeyTab } from './tab';

/** The deleted keys of a folder, to look at and to restore. A click or Space checks a row; Shift checks up to it. */
const props = defineProps<{ connection: ConnectionRef; prefix: Uint8Array }>();
const open = defineModel<boolean>('open', { required: true });
const connection = presentOf(props.connection);
const query = { connection, prefix: props.prefix };
const { list, state, depth, error, isSearching, retry } = useLookback<typeof query, DeletedKey>(
  engine.history.deleted,
  query,
);
const { length } = list;
const { busy, error: failed, attempt } = useAttempt();
const tabs = useKeyTab();

const title = computed(() =>
  props.prefix.length > 0
    ? t('history.deletedKeys.title', { prefix: toText(props.prefix) })
    : t('history.deletedKeys.titleAll'),
);
const reach = computed(() => {
  if (!state.value?.span) return '';
  const { span, isCut } = state.value;
  if (isCut) return t('history.deletedKeys.cut', { n: formatNumber(MAX_LISTED) });
  if (span.after !== span.oldest)
    return t('history.deletedKeys.unsearched', { revision: formatNumber(Number(span.after) + 1) });
  if (span.oldest === '1') return t('history.deletedKeys.start');
  return t('history.deletedKeys.compacted', { revision: formatNumber(span.oldest) });
});

const active = ref<number | null>(null);
const activeRow = computed<DeletedKey | null>((before) => {
  const row = active.value === null ? null : (list.peek(active.value) ?? before ?? null);
  return row && before?.revision === row.revision && toText(before.key) === toText(row.key) ? before : row;
});
const { result: last, error: unread } = usePastValues(
  connection,
  () => activeRow.value,
  ({ key, revision }, read) => read(key, BigInt(revision) - 1n),
);

const checked = shallowReactive(new Map<string, DeletedKey>());
const isChecked = (row: DeletedKey | undefined) => row !== undefined && checked.has(toText(row.key));
/** The row that was checked last. */
let anchor = 0;
function toggle(index: number | null, { shiftKey }: MouseEvent | KeyboardEvent): void {
  const row = index === null ? undefined : list.peek(index);
  if (index === null || !row) return;
  const [from, to] = [Math.min(anchor, index), Math.max(anchor, index) + 1];
  anchor = index;
  if (shiftKey)
    void attempt(async () => {
      for (const each of await list.read(from, to)) checked.set(toText(each.key), each);
    });
  else if (!checked.delete(toText(row.key))) checked.set(toText(row.key), row);
}

function restore(keys: readonly DeletedKey[]): void {
  const { clusterId, epoch } = state.value?.span ?? {};
  const edits = keys.map(({ key, revision }) => ({
    key,
    value: { revision: String(BigInt(revision) - 1n) },
    modRevision: '0',
  }));
  open.value = false;
  openReview({
    title: t('history.deletedKeys.restoreTitle', { n: formatNumber(keys.length) }, keys.length),
    request: { kind: 'edit', as: 'restore', connection, clusterId, epoch, edits, collisions: 'stop' },
  });
}
const restoreAll = () => attempt(async () => restore(await list.read(0, length.value)));
function showHistory(key: Uint8Array): void {
  open.value = false;
  tabs.showHistory(key);
}
</script>

<template>
  <UiDialog v-model:open="open" size="lg" :title="title">
    <div class="flex h-[26rem] flex-col gap-2 [--columns:24px_minmax(0,1fr)_140px]">
      <div class="flex min-h-0 flex-[3] flex-col rounded-md border border-line">
        <div
          class="list-row h-[22px] shrink-0 border-b border-line text-xs text-ink-faint"
          aria-hidden="true"
        >
          <span class="cell col-start-2">{{ t('history.deletedKeys.key') }}</span>
          <span class="cell text-right">{{ t('history.deletedKeys.revision') }}</span>
        </div>
        <div class="min-h-0 flex-1">
          <UiVirtualList
            v-model:active="active"
            :length="length"
            :label="t('history.deletedKeys.list')"
            :attributes="(index) => ({ 'aria-checked': isChecked(list.peek(index)) })"
            @click="toggle(rowIndexOf($event), $event)"
            @keydown.space.prevent="toggle(active, $event)"
          >
            <template #row="{ index }">
              <div v-for="(row, at) in [list.row(index)]" :key="at" class="list-row h-full text-xs">
                <template v-if="row">
                  <span
                    class="ml-1 flex size-3.5 items-center justify-center rounded-sm border"
                    :class="isChecked(row) ? 'border-accent bg-accent text-surface' : 'border-line-strong'"
                    ><Check v-if="isChecked(row)" class="size-3" aria-hidden="true"
                  /></span>
                  <KeyText class="cell font-mono" :text="toText(row.key)" one-line />
                  <span class="cell text-right font-mono text-ink-muted">{{
                    formatNumber(row.revision)
                  }}</span>
                </template>
              </div>
            </template>
          </UiVirtualList>
        </div>
      </div>
      <p v-if="!isSearching && !error" class="text-sm" role="status">
        {{ t('history.deletedKeys.count', { n: formatNumber(length) }, length) }}
        <span class="text-ink-muted">{{ reach }}</span>
        <span v-if="state?.isPartial" class="ml-1 text-warn">{{ t('history.deletedKeys.partial') }}</span>
      </p>
      <LookbackStatus
        v-if="isSearching || error || state?.hasMore"
        v-model:depth="depth"
        :state="state"
        :error="error"
        @retry="retry"
      />
      <UiFailure v-if="failed ?? unread" :error="failed ?? unread" />
      <div v-else-if="last" class="min-h-0 flex-[2]">
        <ValueDiff
          :connection="connection"
          :before="null"
          :after="last"
          before-label=""
          :after-label="t('history.deletedKeys.lastValue')"
        >
          <div class="flex items-center gap-2">
            <h3 class="flex-1 text-ink-muted">{{ t('history.deletedKeys.lastValue') }}</h3>
            <UiButton size="sm" variant="ghost" :icon="History" @click="showHistory(last.key)">
              {{ t('history.show') }}
            </UiButton>
          </div>
        </ValueDiff>
      </div>
    </div>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.close') }}</UiButton>
      <UiButton
        v-if="checked.size > 0"
        variant="primary"
        :refusal="writeRefusal(toWriteIn(prefix))"
        @click="restore([...checked.values()])"
      >
        {{ t('history.deletedKeys.restoreChecked', { n: formatNumber(checked.size) }) }}
      </UiButton>
      <UiButton
        :variant="checked.size > 0 ? 'default' : 'primary'"
        :disabled="length === 0 || isSearching"
        :refusal="writeRefusal(toWriteIn(prefix))"
        :busy="busy"
        in-background
        @click="restoreAll"
      >
        {{ t('history.deletedKeys.restoreAll') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
