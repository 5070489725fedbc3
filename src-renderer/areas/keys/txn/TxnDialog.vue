<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { RunRequest, Transaction, TxnDone, TxnQuestion } from '@shared/contract/txn';
import { computed, nextTick, shallowRef, useId, useTemplateRef, watch } from 'vue';
import { useAttempt } from '../../../actions/attempt';
import { reviewUndo } from '../../../changes/review';
import { announceChange } from '../../../changes/undo';
import UnlockButton from '../../../connection/UnlockButton.vue';
import { useConnection } from '../../../connection/current';
import KubernetesWarning from '../../../connection/KubernetesWarning.vue';
import { t } from '../../../i18n/text';
import WriteCancel from '../../../members/WriteCancel.vue';
import { engine } from '../../../rpc/engine';
import { asConfirmed } from '../../../rpc/wire';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiSegmented from '../../../ui/form/UiSegmented.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import { useKeys } from '../view/store';
import { isEmpty, MODES, useDraft } from './draft';
import TxnBuilder from './TxnBuilder.vue';
import TxnConfirm from './TxnConfirm.vue';
import TxnResult from './TxnResult.vue';

/** Edits a transaction as fields or as text, runs it, and shows what it did. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const open = defineModel<boolean>('open', { required: true });
const keys = useKeys();
const current = useConnection();
const hint = useId();
const { draft, rowMistakes, problem, read, switchTo, showFlaw, clear } = useDraft(connection);
const { busy, error, attempt, sender } = useAttempt();

const modes = computed(() => MODES.map((value) => ({ value, label: t(`txn.mode.${value}`) })));
const chooseMode = (chosen: string) => attempt(() => switchTo(chosen === 'text' ? 'text' : 'builder'));

/** The engine's last answer, and the transaction that it is about. */
const last = shallowRef<{ transaction: Transaction; answer: TxnDone | TxnQuestion } | null>(null);
const answerBox = useTemplateRef<HTMLElement>('answerBox');
watch(draft, () => {
  if (last.value?.answer.kind === 'confirm') last.value = null;
});

async function send(request: Omit<RunRequest, 'connection'>): Promise<void> {
  const { transaction } = request;
  last.value = null;
  const answer = await engine.txn.run(
    { connection, ...request },
    request.confirmed ? asConfirmed(sender) : sender,
  );
  if (answer.kind === 'flawed') showFlaw(answer.flaw, transaction);
  else last.value = { transaction, answer };
  if (answer.kind === 'done' && answer.change !== null)
    announceChange(answer.change, {
      title: t('txn.result.announced', { revision: formatNumber(answer.revision) }),
    });
}

/** A question takes the focus. After a result, the user goes on editing. */
async function showAnswer(): Promise<void> {
  await nextTick();
  if (last.value?.answer.kind === 'confirm') answerBox.value?.focus();
  else answerBox.value?.scrollIntoView({ block: 'nearest' });
}

async function run(): Promise<void> {
  await attempt(async () => {
    last.value = null;
    const transaction = await read();
    if (transaction && isEmpty(transaction)) problem.value = t('txn.empty');
    else if (transaction) await send({ transaction });
  });
  await showAnswer();
}

async function confirm(transaction: Transaction, { confirmation }: TxnQuestion): Promise<void> {
  await attempt(() => send({ transaction, confirmed: confirmation }));
  await showAnswer();
}

function startOver(): void {
  clear();
  last.value = error.value = null;
}

function openKey(key: Uint8Array): void {
  open.value = false;
  keys.openKey(connection, key);
}

function undo(change: string): void {
  open.value = false;
  reviewUndo(change);
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="xl"
    :title="t('txn.title', { name: current.name })"
    :description="t('txn.text')"
  >
    <!-- The keys come from the fields inside. -->
    <!-- eslint-disable-next-line vuejs-accessibility/no-static-element-interactions -->
    <form
      class="flex flex-col gap-3"
      @submit.prevent
      @keydown.ctrl.enter.capture.stop.prevent="run"
      @keydown.meta.enter.capture.stop.prevent="run"
    >
      <KubernetesWarning :connection="connection" />
      <p v-if="current.readOnly" class="text-ink-muted" role="status">{{ t('guards.refusal.txn') }}</p>
      <div class="flex items-center justify-between">
        <UiSegmented
          :model-value="draft.mode"
          :options="modes"
          :label="t('txn.mode.label')"
          @update:model-value="chooseMode"
        />
        <UiButton size="sm" variant="ghost" @click="startOver">{{ t('txn.clear') }}</UiButton>
      </div>
      <TxnBuilder
        v-if="draft.mode === 'builder'"
        v-model="draft.form"
        :connection="connection"
        :mistakes="rowMistakes"
      />
      <template v-else>
        <div class="h-56 overflow-hidden rounded-md border border-line">
          <UiCodeEditor
            v-model="draft.text"
            :label="t('txn.editor')"
            :described-by="hint"
            :invalid="!!problem"
          />
        </div>
        <p :id="hint" class="text-xs text-ink-muted">{{ t('txn.editorHint') }}</p>
      </template>
      <p v-if="problem" class="wrap-anywhere text-danger" role="alert">{{ problem }}</p>
      <section
        v-if="last || error"
        ref="answerBox"
        class="flex flex-col gap-2 outline-none"
        tabindex="-1"
        :aria-label="t('txn.result.label')"
      >
        <UiFailure v-if="error" :error="error" />
        <TxnConfirm
          v-if="last?.answer.kind === 'confirm'"
          :question="last.answer"
          :transaction="last.transaction"
          @confirm="confirm(last.transaction, last.answer)"
          @cancel="last = null"
        />
        <TxnResult
          v-else-if="last"
          :done="last.answer"
          :transaction="last.transaction"
          @open="openKey"
          @undo="undo"
        />
      </section>
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" ended @leave="open = false" />
      <UnlockButton :connection="connection" />
      <UiButton variant="primary" :busy="busy" @click="run">{{ t('txn.run') }}</UiButton>
    </template>
  </UiDialog>
</template>
