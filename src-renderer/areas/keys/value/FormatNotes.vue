<script setup lang="ts">
import type { ValueFact } from '@shared/contract/values';
import { computed } from 'vue';
import { failureSentence } from '../../../i18n/failure-text';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { stoppedText } from '../../../values/stopped-text';
import { dnsNameOf } from './dns-name';
import SecretsButton from '../../../values/SecretsButton.vue';
import SecretData from './SecretData.vue';
import type { ValueView } from './value-view';

/** What there is to know about a value beside its text: what it is or could be, what is hidden, and why it is read-only. */
const { view, isEdited } = defineProps<{ view: ValueView; isEdited: boolean }>();
const { now, steps, obstacle, error, isMasked, hasSecrets, isFetching } = view;

function factText(fact: ValueFact): string {
  if (fact.is === 'object') return t(fact.namespace ? 'values.fact.namespaced' : 'values.fact.object', fact);
  return t(`values.fact.${fact.is}`, fact);
}

const notes = computed(() => {
  const [stopped, fact, found] = [now.value?.stopped, now.value?.fact, obstacle.value];
  const all: string[] = [];
  if (error.value) all.push(failureSentence(error.value));
  if (fact && (fact.is !== 'message' || steps.value.includes('message'))) all.push(factText(fact));
  if (stopped) all.push(stoppedText(stopped));
  if (steps.value.includes('jwt')) all.push(t('values.unsigned'));
  if (found === 'unknown') all.push(t('values.obstacle.unknown'));
  else if (found?.format === 'protobuf') all.push(t('values.needsSchema'));
  else if (found && found.format !== 'encrypted')
    all.push(t(`values.obstacle.${found.why}`, { format: t(`values.formats.${found.format}`) }));
  if (fact && /\$unknown"?:/.test(view.shown.value.text)) all.push(t('values.unknownFields'));
  if (isMasked.value) all.push(t('values.masked'));
  return inTurn(all);
});
/** Formats that read all of some bytes, which may be chance. */
const offers = computed(() => {
  const choices = isEdited || view.mode.value !== 'hex' ? [] : (now.value?.choices.at(-1) ?? []);
  return choices.filter((name) => ['protobuf', 'msgpack', 'gbk', 'latin1'].includes(name));
});
const isHeldBack = computed(() => !isEdited && now.value?.stopped?.why === 'unasked');
const dnsName = computed(() => now.value && dnsNameOf(now.value.of.key));
const readings = computed(() => (isEdited ? [] : (now.value?.readings ?? [])));
</script>

<template>
  <SecretData v-if="(hasSecrets || isEdited) && !isMasked" :text="view.shown.value.text" />
  <div
    v-if="notes || dnsName || hasSecrets || readings.length + offers.length > 0"
    class="flex shrink-0 flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-muted"
  >
    <p v-if="notes" class="min-w-0 wrap-anywhere" role="status">{{ notes }}</p>
    <SecretsButton v-if="hasSecrets" :is-masked="isMasked" @click="view.toggleSecrets" />
    <UiButton v-if="isHeldBack" size="sm" :busy="isFetching" @click="view.showAnyway">
      {{ t('values.showAnyway') }}
    </UiButton>
    <UiButton
      v-for="name in offers"
      :key="name"
      size="sm"
      @click="view.showBy({ steps: [...steps, name], further: true })"
    >
      {{ t('values.possibly', { format: t(`values.formats.${name}`) }) }}
    </UiButton>
    <p v-if="dnsName" class="wrap-anywhere">
      {{ t('values.dnsName') }} <span class="font-mono text-ink select-text">{{ dnsName }}</span>
    </p>
    <p v-for="{ format, text } in readings" :key="format" class="mr-2">
      {{ t('values.reading', { format: t(`values.formats.${format}`) }) }}
      <span class="font-mono text-ink select-text">{{ text }}</span>
    </p>
  </div>
</template>
