<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_PREFIX_LENGTH, type Site, site } from '@shared/contract/patterns';
import { isSetting } from '@shared/patterns/config';
import * as v from 'valibot';
import { computed, ref, shallowRef, watch } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import KeyInput from '../../../connection/KeyInput.vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import KeyText from '../../../values/KeyText.vue';
import SecretsButton from '../../../values/SecretsButton.vue';
import { compareTexts } from '../../../words/format';
import { type ConfigEditor, MAX_VALUE_LENGTH } from './editor';

/** A button that compares the configuration with another prefix, in any cluster. */
const { editor, isStale } = defineProps<{ editor: ConfigEditor; isStale?: boolean }>();
const connection = useConnection();

/** Rows, and characters of a value, that are shown. */
const [MAX_ROWS, MAX_LENGTH] = [200, 400];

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

const other = shallowRef<{ connection: ConnectionRef; site: Site } | null>(null);
// The form is all that names the other side, so a result must not outlast a change of it.
watch([cluster, prefix], () => (other.value = null), { flush: 'sync' });
function compare(): void {
  other.value =
    chosen.value && mistake.value === null ? { connection: chosen.value, site: typed.value } : null;
}
const { state, error } = useLiveOf(
  () => (open.value ? other.value : null),
  (input, signal) => engine.patterns.watch(input, { signal }),
  { paced: true },
);
watch(state, (now) => now && editor.noteCompared(now), { flush: 'sync' });
const rows = computed(() => {
  const theirs = new Map(state.value?.entries.map(({ name, value }) => [name, value]));
  return [...new Set([...editor.entries.keys(), ...theirs.keys()])]
    .filter(isSetting)
    .map((name) => ({ name, here: editor.saved(name), there: theirs.get(name) ?? null }))
    .filter(({ here, there }) => here !== there)
    .sort((one, another) => compareTexts(one.name, another.name));
});
const hasSecrets = computed(() => rows.value.some(({ here, there }) => [here, there].some(editor.maskedOf)));
/** Shorter when many cells are slow to draw (see `shortened`), so that together they take no longer than one setting can. */
const longest = computed(() => {
  const cells = rows.value
    .slice(0, MAX_ROWS)
    .flatMap(({ name, here, there }) => [name, here ?? '', there ?? '']);
  const slow = cells.map((text) => text.slice(0, MAX_LENGTH)).filter((text) => /\P{ASCII}/u.test(text));
  return slow.join('').length > MAX_VALUE_LENGTH ? Math.floor(MAX_VALUE_LENGTH / slow.length) : MAX_LENGTH;
});
</script>

<template>
  <UiButton size="sm" variant="ghost" @click="open = true">{{ t('patterns.compare.button') }}</UiButton>
  <UiDialog v-model:open="open" size="lg" :title="t('patterns.compare.title')">
    <form class="grid grid-cols-[1fr_2fr_auto] items-end gap-3 pb-3" @submit.prevent="compare">
      <UiField v-slot="{ id }" :label="t('patterns.compare.connection')">
        <UiSelect :id="id" v-model="cluster" :options="clusters" :label="t('patterns.compare.connection')" />
      </UiField>
      <UiField v-slot="field" :label="t('patterns.open.prefix')" :error="mistake"
        ><KeyInput v-model="prefix" v-bind="field" :connection="chosen"
      /></UiField>
      <UiButton type="submit">{{ t('patterns.compare.submit') }}</UiButton>
    </form>
    <p v-if="isStale" class="pb-3 text-warn" role="alert">{{ t('patterns.compare.stale') }}</p>
    <UiFailure v-if="error ?? state?.failure" :error="error ?? state?.failure" />
    <p v-else-if="state?.status !== 'live'" class="text-ink-muted" role="status">
      {{ other && t('patterns.status.loading') }}
    </p>
    <p v-else-if="rows.length === 0" role="status">{{ t('patterns.compare.same') }}</p>
    <table v-else class="w-full table-fixed text-left text-sm">
      <thead class="text-ink-muted">
        <tr>
          <th v-for="title in ['setting', 'here', 'there'] as const" :key="title" class="pb-1 font-normal">
            {{ t(`patterns.compare.${title}`) }}
          </th>
          <td class="w-20" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, here, there } in rows.slice(0, MAX_ROWS)" :key="name" class="border-t border-line">
          <td
            v-for="([text = null, beside], index) in [[name], [here, there], [there, here]]"
            :key="index"
            class="py-1.5 pr-3 break-words"
            :class="text ? 'font-mono' : 'text-ink-muted'"
          >
            <KeyText :text="editor.briefly(text, longest, beside)" />
          </td>
          <td class="text-right">
            <UiButton
              size="sm"
              :disabled="editor.shown(name) === there"
              :aria-description="name"
              @click="editor.set(name, there)"
              >{{ t('patterns.compare.take') }}</UiButton
            >
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="state?.status === 'live' && rows.length > MAX_ROWS" class="text-sm text-ink-muted">
      {{ t('patterns.compare.more', { n: rows.length - MAX_ROWS }) }}
    </p>
    <template #footer>
      <p class="mr-auto text-sm text-ink-muted">{{ t('patterns.compare.hint') }}</p>
      <SecretsButton v-if="hasSecrets" :is-masked="editor.isMasked" @click="editor.toggleSecrets" />
      <UiButton variant="primary" @click="open = false">{{ t('patterns.config.done') }}</UiButton>
    </template>
  </UiDialog>
</template>
