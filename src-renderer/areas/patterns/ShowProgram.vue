<script setup lang="ts">
import { Code, Copy } from '@lucide/vue';
import type { Site } from '@shared/contract/patterns';
import { CLIENT_TTL } from '@shared/contract/playground';
import { computed, ref, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiSegmented from '../../ui/form/UiSegmented.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiCodeEditor from '../../ui/UiCodeEditor.vue';
import { copyAnnounced } from '../../words/announce';
import { LANGUAGES, programOf } from './programs';

/** A button that shows a playground's pattern as a program that takes part in it. */
const { site } = defineProps<{ site: Site }>();
const connection = useConnection();
const open = ref(false);
const options = computed(() =>
  LANGUAGES.map((value) => ({ value, label: t(`patterns.program.names.${value}`) })),
);
const language = ref<(typeof LANGUAGES)[number]>('go');
const code = ref('');
const mayBeSecured = computed(
  () => connection.cluster?.security !== 'none' || connection.cluster.user !== null,
);
const about = computed(() =>
  inTurn([
    t('patterns.program.text'),
    ...(site.pattern === 'discovery' ? [t('patterns.program.servesNothing')] : []),
    ...(mayBeSecured.value ? [t('patterns.program.secured')] : []),
  ]),
);

watch([open, language], async ([, wanted]) => {
  const endpoints =
    connection.cluster?.nodes.map(({ clientUrl }) => clientUrl) ?? connection.remote?.endpoints ?? [];
  const name = site.prefix.slice(0, -1);
  const program = await programOf(site.pattern, wanted, { endpoints, name, ttl: CLIENT_TTL });
  if (wanted === language.value) code.value = program;
});
</script>

<template>
  <UiButton :icon="Code" @click="open = true">{{ t('patterns.program.button') }}</UiButton>
  <UiDialog
    v-model:open="open"
    size="xl"
    :title="t('patterns.program.title', { pattern: t(`patterns.name.${site.pattern}`) })"
  >
    <div class="flex flex-wrap items-center gap-3 pb-3">
      <UiSegmented v-model="language" :options="options" :label="t('patterns.program.language')" />
      <p class="text-ink-muted">
        {{ about }}
      </p>
    </div>
    <div class="h-[55vh]">
      <UiCodeEditor :model-value="code" readonly :label="t('patterns.program.code')" />
    </div>
    <template #footer>
      <UiButton variant="primary" :icon="Copy" @click="copyAnnounced(code, t('ui.copied'))">{{
        t('patterns.program.copy')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
