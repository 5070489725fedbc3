<script setup lang="ts">
import { MAX_PREFIX_LENGTH, type Site, site } from '@shared/contract/patterns';
import * as v from 'valibot';
import { computed, ref, useId } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import type { ConfigEditor } from './editor';
import { reviewComparison } from './reviews';

/** A button that compares the configuration with another prefix, in any cluster. */
const { editor } = defineProps<{ editor: ConfigEditor }>();
const connection = useConnection();
const form = useId();

const open = ref(false);
const cluster = ref(connection.ref ? nameOf(connection.ref) : '');
const clusters = computed(() =>
  connection.connections.map((each) => ({ value: nameOf(each.ref), label: each.name })),
);
const chosen = computed(
  () => connection.connections.find((each) => nameOf(each.ref) === cluster.value)?.ref ?? null,
);
const prefix = ref(editor.prefix);
const typed = computed((): Site => ({ pattern: 'config', prefix: prefix.value }));
const mistake = computed(() =>
  v.is(site, typed.value) ? null : t('patterns.open.bad', { max: MAX_PREFIX_LENGTH }),
);

function compare(): void {
  if (!chosen.value || mistake.value !== null) return;
  open.value = false;
  reviewComparison(editor, { connection: chosen.value, prefix: prefix.value });
}
</script>

<template>
  <UiButton size="sm" variant="ghost" @click="open = true">{{ t('patterns.compare.button') }}</UiButton>
  <UiDialog v-model:open="open" :title="t('patterns.compare.title')">
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="compare">
      <UiField v-slot="{ id }" :label="t('patterns.compare.connection')">
        <UiSelect :id="id" v-model="cluster" :options="clusters" :label="t('patterns.compare.connection')" />
      </UiField>
      <UiField v-slot="field" :label="t('patterns.open.prefix')" :error="mistake"
        ><KeyInput v-model="prefix" v-bind="field" :connection="chosen"
      /></UiField>
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form">{{ t('patterns.compare.submit') }}</UiButton>
    </template>
  </UiDialog>
</template>
