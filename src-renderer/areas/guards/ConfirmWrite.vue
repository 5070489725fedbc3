<script setup lang="ts">
import type { WriteAction, WriteQuestion } from '@shared/contract/base/writes';
import { computed, onScopeDispose } from 'vue';
import { isShortcut, shortcutText } from '../../actions/shortcut';
import ClusterLine from '../../connection/ClusterLine.vue';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import KeyText from '../../values/KeyText.vue';
import { formatNumber, shortened } from '../../words/format';
import KeyDiffs from './KeyDiffs.vue';

/** Shows what a write will do and to which cluster. The focus never starts on the button that writes. Remounted for each question. */
const { question } = defineProps<{ question: WriteQuestion }>();
const emit = defineEmits<{ answer: [isAgreed: boolean] }>();
const { connection, action, subject, keys, count } = question;

const DELETING: readonly WriteAction[] = [
  'delete',
  'deleteFolder',
  'revokeLease',
  'revokeLeases',
  'removeMember',
];
const LASTING: readonly WriteAction[] = ['keepAlive', 'workload', 'playground'];
const deletes = DELETING.includes(action);
const destroys = deletes || action === 'compact' || keys.some(({ after }) => after === null);
const counted = computed(() =>
  count !== null && keys.length === 0
    ? t(
        action === 'revokeLeases' ? 'guards.confirm.leases' : 'guards.confirm.count',
        { n: formatNumber(count) },
        count,
      )
    : null,
);

/** Before the diff's editor, which has its own use for these keys. */
function onKeydown(event: KeyboardEvent): void {
  if (isShortcut('Mod+S', event)) {
    // A dialog below would take it as a second save.
    event.preventDefault();
    event.stopPropagation();
  } else if (isShortcut('Mod+Enter', event) && !event.repeat) {
    event.preventDefault();
    event.stopPropagation();
    emit('answer', true);
  }
}
window.addEventListener('keydown', onKeydown, true);
onScopeDispose(() => window.removeEventListener('keydown', onKeydown, true));
</script>

<template>
  <UiDialog
    open
    :size="keys.length > 0 ? 'lg' : 'sm'"
    :title="t(`guards.confirm.title.${action}`)"
    @update:open="emit('answer', false)"
  >
    <div class="flex flex-col gap-3">
      <ClusterLine :connection="connection" />
      <p
        v-if="subject"
        class="max-h-32 overflow-y-auto rounded-md border border-line bg-sunken px-2 py-1.5 font-mono text-xs break-all select-text"
      >
        <KeyText :text="subject" />
      </p>
      <KeyDiffs v-if="keys.length > 0" :connection="connection" :keys="keys" :count="count ?? keys.length" />
      <p v-if="counted" class="font-medium">{{ counted }}</p>
      <p v-if="LASTING.includes(action)" class="text-ink-muted">{{ t('guards.confirm.once') }}</p>
    </div>
    <template #footer>
      <UiButton @click="emit('answer', false)">{{ t('ui.cancel') }}</UiButton>
      <UiButton
        :variant="destroys ? 'danger' : 'primary'"
        :data-hint="shortcutText('Mod+Enter')"
        @click="emit('answer', true)"
      >
        {{
          t(deletes ? 'guards.confirm.submitDelete' : 'guards.confirm.submit', {
            name: shortened(question.name, 28),
          })
        }}
      </UiButton>
    </template>
  </UiDialog>
</template>
