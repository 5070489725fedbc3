<script setup lang="ts">
import { type ConnectForm, connectForms } from '@shared/snippet-forms';
import { MASK } from '@shared/values/secrets';
import { computed, ref } from 'vue';
import type { Connection } from '../../connection/current';
import { t } from '../../i18n/text';
import { engine } from '../../rpc/engine';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import CopyLine from './CopyLine.vue';
import SnippetDialog from './SnippetDialog.vue';
import { useSnippet } from './use-snippet';

/** What the user's own program needs to connect. A local cluster's password is fetched only when the user asks for it. */
const { connection } = defineProps<{ connection: Connection }>();
const emit = defineEmits<{ close: [] }>();

const form = ref<ConnectForm>('env');
const forms = computed(() =>
  connectForms.map((value) => ({
    value,
    label: value === 'env' ? '.env' : t(`patterns.program.names.${value}`),
  })),
);
const withPassword = ref(false);
const { answer, error } = useSnippet(
  () => ({ connection: connection.ref, form: form.value, withPassword: withPassword.value }),
  (input, options) => engine.snippets.connect(input, options),
);

const hasPassword = computed(() => connection.kind === 'local' && Boolean(answer.value?.settings.user));
const rows = computed(() => {
  if (!answer.value) return [];
  const { settings } = answer.value;
  const texts = { ...settings, endpoints: settings.endpoints.join(','), password: hasPassword.value && MASK };
  const all = [
    'endpoints',
    'ca',
    'certificate',
    'key',
    'serverName',
    'namespace',
    'user',
    'password',
  ] as const;
  return all.flatMap((id) => {
    const text = texts[id];
    return text ? { id, text, label: t(`snippets.connect.${id}`) } : [];
  });
});

async function password(): Promise<string> {
  if (connection.kind !== 'local') return '';
  return (await engine.local.password({ cluster: connection.cluster.id })).password ?? '';
}
</script>

<template>
  <SnippetDialog
    :title="t('snippets.connect.title', { name: connection.name })"
    :description="t('snippets.connect.text')"
    :snippet="answer"
    :error="error"
    @close="emit('close')"
  >
    <template #above>
      <dl class="grid grid-cols-[auto_minmax(0,1fr)] items-center gap-x-4">
        <template v-for="row in rows" :key="row.id">
          <dt class="text-sm font-medium text-ink-muted">{{ row.label }}</dt>
          <dd>
            <CopyLine
              :text="row.text"
              :label="row.label"
              :secret="row.id === 'password' ? password : undefined"
            />
          </dd>
        </template>
      </dl>
    </template>
    <template #choice>
      <UiSegmented v-model="form" :options="forms" :label="t('snippets.form')" />
      <UiSwitch
        v-if="form === 'env' && hasPassword"
        v-model="withPassword"
        :label="t('snippets.connect.withPassword')"
      />
    </template>
  </SnippetDialog>
</template>
