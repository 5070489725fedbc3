<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { onScopeDispose, ref, shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { formatNumber } from '../../../words/format';
import FormatNotes from '../value/FormatNotes.vue';
import FormatSteps from '../value/FormatSteps.vue';
import { useValueView } from '../value/value-view';
import ValueEditor from './ValueEditor.vue';

/** A key while the cluster has no quorum: what a single member has of it, if the user wants to see that. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path: Uint8Array }>();

const abort = new AbortController();
onScopeDispose(() => abort.abort());
const copy = shallowRef<Awaited<ReturnType<typeof engine.keys.getAtMember>> | null>(null);
const failed = shallowRef<unknown>(null);
const busy = ref(false);
const view = useValueView(connection, () => copy.value?.current ?? null);
const { now, shown, mode, chosenMode } = view;

async function read(): Promise<void> {
  busy.value = true;
  failed.value = null;
  try {
    copy.value = await engine.keys.getAtMember({ connection, key: path }, { signal: abort.signal });
  } catch (error) {
    if (!abort.signal.aborted) failed.value = error;
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <div class="flex shrink-0 flex-wrap items-center gap-2">
    <p class="text-sm text-ink-muted" role="status">
      {{
        copy
          ? t(copy.current ? 'keys.key.copyOf' : 'keys.key.copyAbsent', {
              endpoint: copy.endpoint,
              revision: formatNumber(copy.revision),
            })
          : t('keys.key.noQuorum')
      }}
    </p>
    <UiButton size="sm" :busy="busy" :title="t('keys.key.atMemberHint')" @click="read">
      {{ t('keys.key.atMember') }}
    </UiButton>
  </div>
  <UiFailure v-if="failed" class="shrink-0" :error="failed" />
  <ValueEditor
    v-if="now"
    readonly
    :shown="shown"
    :mode="mode"
    :label="t('keys.value.label', { key: toText(path) })"
    :editor-key="toText(path)"
    :generated="now.language !== null"
    @mode="chosenMode = $event"
  >
    <template #formats><FormatSteps :view="view" :is-edited="false" @mode="chosenMode = $event" /></template>
    <template #notes><FormatNotes :view="view" :is-edited="false" /></template>
  </ValueEditor>
</template>
