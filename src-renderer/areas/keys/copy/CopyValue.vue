<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyPlace } from '@shared/contract/contents';
import type { KeyValue } from '@shared/contract/keys';
import { computed, shallowRef, useId, watch } from 'vue';
import { announceChange } from '../../../changes/undo';
import UnlockButton from '../../../connection/UnlockButton.vue';
import { toWriteIn, toWriteKey } from '../../../connection/needs';
import { refusalAt } from '../../../connection/refusal';
import { t } from '../../../i18n/text';
import WriteCancel from '../../../members/WriteCancel.vue';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import UnfinishedJobs from '../../../jobs/UnfinishedJobs.vue';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { withMarks } from '../../../values/key-text';
import { formatBytes, formatNumber } from '../../../words/format';
import { guardOf } from '../drafts/drafts';
import { wordToOverwrite } from '../drafts/kubernetes';
import ConfirmObject from '../value/ConfirmObject.vue';
import { useTarget } from './target';
import TargetFields from './TargetFields.vue';

/**
 * Writes the bytes of a value to a key of any connection. Overwrites a key only by a button of its own, and only in the
 * state that it has shown. Remounted for each question.
 */
const { connection, of } = defineProps<{ connection: ConnectionRef; of: KeyValue }>();
const open = defineModel<boolean>('open', { required: true });
const form = useId();
const { connection: to, text, place, mistake, isChecking, confirm } = useTarget({ connection, path: of.key });
const { busy, error, attempt, conflicted, sender } = useAttempt({
  write: { does: 'copy', name: toText(of.key) },
});
watch(place, () => (error.value = null));

const refusal = computed(() => refusalAt(to.value, place.value ? toWriteKey(place.value.path) : toWriteIn()));

const refused = shallowRef<{ readonly target: KeyPlace; readonly current: KeyValue | null } | null>(null);
/** Only while the form names the key that was refused. */
const conflict = computed(() => (refused.value?.target === place.value ? refused.value : null));
const factsOf = (kv: KeyValue) => ({
  size: formatBytes(kv.value.length),
  revision: formatNumber(kv.modRevision),
});

const word = shallowRef<string | null>(null);
function overwrite(known: KeyValue): void {
  word.value = wordToOverwrite(known);
  if (word.value === null) void writeOver(known);
}
function answer(isConfirmed: boolean): void {
  word.value = null;
  if (isConfirmed && conflict.value) void writeOver(conflict.value.current);
}

function writeOver(known: KeyValue | null): Promise<void> {
  return attempt(async () => {
    const target = await confirm();
    if (!target) return;
    const result = await engine.keys.put(
      {
        connection: target.connection,
        key: target.path,
        value: of.value,
        lease: { kind: 'keep' },
        guard: guardOf(known),
      },
      sender,
    );
    if (result.kind === 'conflict') {
      conflicted(toText(target.path));
      refused.value = { target, current: result.current };
      return;
    }
    open.value = false;
    announceChange(result.change ?? null, {
      title: t('contents.copyTo.done', { key: withMarks(toText(target.path)) }),
    });
  });
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    :title="t('contents.copyTo.title')"
    :description="t('contents.copyTo.text', factsOf(of))"
  >
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="writeOver(null)">
      <TargetFields
        v-model:connection="to"
        v-model:text="text"
        :original="of.key"
        :label="t('contents.copyTo.key')"
        :mistake="mistake"
      />
      <UiBanner
        v-if="conflict?.current"
        tone="warn"
        :title="t('contents.copyTo.exists')"
        :text="t('contents.copyTo.existsText', factsOf(conflict.current))"
      >
        <template #actions>
          <UiButton size="sm" variant="danger" :refusal="refusal" @click="overwrite(conflict.current)">
            {{ t('contents.copyTo.overwrite') }}
          </UiButton>
        </template>
      </UiBanner>
      <UiBanner v-else-if="conflict" tone="warn" :title="t('contents.copyTo.gone')" />
      <UnfinishedJobs :keys="{ kind: 'key', key: text }" />
      <p v-if="isChecking" class="text-xs text-ink-muted" role="status">
        {{ t('contents.target.checking') }}
      </p>
      <UiFailure v-if="error" :error="error" />
    </form>
    <ConfirmObject v-if="word !== null" :connection="to" :word="word" @answer="answer" />
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy && !isChecking" @leave="open = false" />
      <UnlockButton :connection="to" />
      <UiButton variant="primary" type="submit" :form="form" :busy="busy" :refusal="refusal">
        {{ t('contents.copyTo.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
