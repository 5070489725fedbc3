<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { endingOf } from '@shared/delimiters';
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue';
import { isShortcut, shortcutText } from '../../../actions/shortcut';
import ClusterLine from '../../../connection/ClusterLine.vue';
import KubernetesWarning from '../../../connection/KubernetesWarning.vue';
import UnlockButton from '../../../connection/UnlockButton.vue';
import { writeRefusal } from '../../../connection/refusal';
import { formatList } from '../../../i18n/list';
import { t, type TextKey } from '../../../i18n/text';
import WriteCancel from '../../../members/WriteCancel.vue';
import { useAttempt } from '../../../actions/attempt';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { showToast } from '../../../ui/overlays/toast';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiBanner from '../../../ui/UiBanner.vue';
import UiCodeEditor from '../../../ui/UiCodeEditor.vue';
import UiDiff from '../../../ui/UiDiff.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { textIn } from '../../../values/value-mode';
import { shortened } from '../../../words/format';
import { useSubtreeEdit } from './subtree-edit';

/** Edits a small folder of texts as one YAML document, and shows the difference before it saves. */
const { connection, prefix, delimiters } = defineProps<{
  connection: ConnectionRef;
  prefix: Uint8Array;
  delimiters: readonly Uint8Array[];
}>();
const open = defineModel<boolean>('open', { required: true });
const delimiter = textIn(endingOf(prefix, delimiters) ?? new Uint8Array(0)) || '/';
const { base, text, review, notice, isEdited, isSaving, restart, resume, startReview, save } = useSubtreeEdit(
  connection,
  prefix,
  delimiter,
);
const { busy, error, attempt, conflicted, sender } = useAttempt({
  write: { does: 'edit', name: toText(prefix) },
});
if (!isEdited.value) void attempt(restart);
else if (!isSaving.value) void resume();
// A save from before the dialog was reopened ends the edit, and the keys must then be read again.
if (isSaving.value) watch(isEdited, () => attempt(restart), { once: true });
watch(useTemplateRef<{ readonly focus: () => void }>('editor'), (editor) => editor?.focus());
onUnmounted(() => {
  if (!isEdited.value || isSaving.value) return;
  showToast({
    tone: 'warn',
    title: t('subtree.kept', { prefix: toText(prefix) }),
    text: t('subtree.keptText'),
  });
});

const isRevealed = ref(false);
const hasSecrets = computed(() => [...(base.value?.keys.values() ?? [])].some((each) => each.hasSecrets));

/** A text that names these keys; null when there are none. */
function warningOf(text: TextKey, paths: readonly string[] = []): string | null {
  const keys = shortened(formatList(paths.map((path) => toText(prefix) + path)), 200);
  return paths.length > 0 ? t(text, { keys }, paths.length) : null;
}
const leasedTitle = computed(() => warningOf('subtree.leased', review.value?.leased));
const brokenTitle = computed(() => warningOf('subtree.broken', review.value?.broken));

const canGoOn = computed(() => isEdited.value && !isSaving.value && review.value?.changes.size !== 0);

/** Shortcuts are off while a dialog is open. A key that is held down must not skip the review. */
function onKeydown(event: KeyboardEvent): void {
  if (!isShortcut('Mod+S', event)) return;
  event.preventDefault();
  if (!event.repeat) void goOn();
}
window.addEventListener('keydown', onKeydown);
onUnmounted(() => window.removeEventListener('keydown', onKeydown));

async function goOn(): Promise<void> {
  if (!canGoOn.value || busy.value) return;
  const reviewed = review.value;
  if (!reviewed) {
    startReview();
    return;
  }
  await attempt(async () => {
    const outcome = await save(reviewed, sender);
    if (outcome === 'conflict') conflicted(toText(prefix));
    if (outcome === 'saved') open.value = false;
  });
}
</script>

<template>
  <UiDialog v-model:open="open" size="lg" :title="t('subtree.title')" :description="toText(prefix)">
    <div class="flex flex-col gap-2" :class="{ 'h-[min(520px,calc(var(--window-height)-220px))]': base }">
      <ClusterLine :connection="connection" />
      <KubernetesWarning :connection="connection" />
      <UiBanner v-if="notice" tone="warn" :title="notice" />
      <UiBanner v-if="leasedTitle" tone="warn" :title="leasedTitle" :text="t('subtree.leasedText')" />
      <UiBanner v-if="brokenTitle" tone="warn" :title="brokenTitle" />
      <UiBanner v-if="isSaving && !busy" tone="info" :title="t('subtree.stillSaving')" />
      <UiFailure v-if="error" :error="error" />
      <UiBanner v-if="hasSecrets && !isRevealed" tone="info" :title="t('subtree.secrets')">
        <template #actions
          ><UiButton size="sm" @click="isRevealed = true">{{ t('values.reveal') }}</UiButton></template
        >
      </UiBanner>
      <template v-else-if="base">
        <div class="flex min-h-0 flex-1 flex-col">
          <UiDiff
            v-if="review"
            :before="review.base.yaml"
            :after="review.yaml"
            :before-label="t('subtree.stored')"
            :after-label="t('subtree.edited')"
          />
          <UiCodeEditor
            v-else
            ref="editor"
            v-model="text"
            :readonly="isSaving"
            language="yaml"
            :label="t('subtree.editor')"
          />
        </div>
        <p role="status" class="text-sm text-ink-muted">
          {{ review ? t('subtree.counts', review.counts) : t('subtree.hint') }}
        </p>
      </template>
      <p v-else-if="busy" role="status" class="text-ink-muted">{{ t('subtree.reading') }}</p>
    </div>
    <template #footer>
      <UiButton v-if="review" class="mr-auto" :disabled="busy" @click="review = null">{{
        t('subtree.back')
      }}</UiButton>
      <UiButton v-else-if="isEdited" class="mr-auto" @click="attempt(restart)">{{
        t('subtree.discard')
      }}</UiButton>
      <WriteCancel :sender="sender" :sent="busy && review !== null" :ended="!busy" @leave="open = false" />
      <UnlockButton v-if="review" :connection="connection" />
      <UiButton
        v-if="base"
        :refusal="review && writeRefusal()"
        :variant="review?.counts.deleted ? 'danger' : 'primary'"
        :busy="busy"
        :disabled="!canGoOn && !busy"
        :data-hint="shortcutText('Mod+S')"
        @click="goOn"
        >{{ t(review ? 'subtree.save' : 'subtree.review') }}</UiButton
      >
    </template>
  </UiDialog>
</template>
