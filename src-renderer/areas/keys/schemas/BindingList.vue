<script setup lang="ts">
import { Trash2 } from '@lucide/vue';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Binding } from '@shared/contract/schemas';
import { computed, useId, useTemplateRef } from 'vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import UiIconButton from '../../../ui/buttons/UiIconButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useBindings } from '../../../values/bindings';

/** The bindings of a connection, each with a button that removes it. */
const { connection } = defineProps<{ connection: ConnectionRef }>();
const titleId = useId();
const title = useTemplateRef<HTMLElement>('title');
const { state, error: unread } = useBindings(() => connection);
const { error, attempt } = useAttempt();
const problem = computed(() => error.value ?? unread.value ?? state.value?.problem);

const keysOf = ({ prefix, suffix }: Binding) => `${toText(prefix)}*${toText(suffix)}`;

function remove({ prefix, suffix }: Binding): Promise<void> {
  // The button goes with its row.
  title.value?.focus();
  return attempt(() => engine.values.schemas.remove({ connection, prefix, suffix }));
}
</script>

<template>
  <div class="flex flex-col gap-1" aria-live="polite">
    <h3 :id="titleId" ref="title" tabindex="-1" class="text-sm font-medium text-ink-muted">
      {{ t('schemas.bindings') }}
    </h3>
    <template v-if="state">
      <p v-if="state.bindings.length === 0" class="text-sm text-ink-faint">{{ t('schemas.none') }}</p>
      <ul v-else :aria-labelledby="titleId" class="divide-y divide-line">
        <li
          v-for="binding in state.bindings"
          :key="keysOf(binding)"
          class="flex items-center gap-3 font-mono text-xs break-all"
        >
          <span class="flex-1 select-text">{{ keysOf(binding) }}</span>
          <span class="flex-1 select-text">{{ binding.type }}</span>
          <UiIconButton
            :icon="Trash2"
            :label="t('schemas.remove', { keys: keysOf(binding) })"
            @click="remove(binding)"
          />
        </li>
      </ul>
      <p v-if="state.bindings.length > 1" class="text-xs text-ink-faint">{{ t('schemas.order') }}</p>
    </template>
    <UiFailure v-if="problem" :error="problem" />
  </div>
</template>
