<script setup lang="ts">
import { fromText, toText } from '@shared/bytes';
import { KEYS_FILE, type SaveOrder } from '@shared/contract/cluster-files';
import type { Cluster } from '@shared/contract/local';
import { isRunning } from '@shared/local/running';
import { computed, reactive, useId } from 'vue';
import { useAttempt } from '../../actions/attempt';
import { exportToFile } from '../../app/key-files';
import KeyInput from '../../connection/KeyInput.vue';
import { t } from '../../i18n/text';
import { useAnswer } from '../../rpc/answer';
import { engine } from '../../rpc/engine';
import UiButton from '../../ui/buttons/UiButton.vue';
import { download } from '../../ui/files';
import UiField from '../../ui/form/UiField.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { withMarks } from '../../values/key-text';
import { formatNumber, shortenedToEnd } from '../../words/format';

/** Writes a local cluster as a cluster file. It shows no keys, because their values may be secret. */
const { cluster } = defineProps<{ cluster: Cluster }>();
const emit = defineEmits<{ close: [] }>();
const formId = useId();
const form = reactive({ withKeys: false, prefix: '', withLeased: false });
const prefix = computed(() => fromText(form.prefix));

const described = (keys: SaveOrder['keys'], signal: AbortSignal) =>
  engine.clusterFiles.describe({ cluster: cluster.id, keys }, { signal });
const shape = useAnswer(
  () => cluster,
  (_, signal) => described(null, signal),
);
const whole = useAnswer(
  () =>
    form.withKeys && prefix.value.ok ? { prefix: prefix.value.bytes, withLeased: form.withLeased } : null,
  described,
);
const keys = computed(() => whole.answer.value?.keys ?? null);
const secret = useAnswer(
  () => keys.value && { source: keys.value.source },
  (input, signal) => engine.sources.findSecret(input, { signal }),
);
const secretText = computed(() => {
  if (secret.error.value) return t('transfer.secrets.possible');
  const key = secret.answer.value;
  return key && t('transfer.secrets.found', { key: withMarks(shortenedToEnd(toText(key))) });
});
const isWaiting = computed(() => [shape, whole, secret].some((each) => each.isWaiting.value));
const yaml = computed(() =>
  isWaiting.value ? undefined : (form.withKeys ? whole : shape).answer.value?.yaml,
);

const { busy, error, attempt } = useAttempt();
const failure = computed(() => shape.error.value ?? whole.error.value ?? error.value);

function save(): void {
  if (yaml.value === undefined) return;
  download('quorate.yaml', yaml.value);
  if (!keys.value?.isSeparate) emit('close');
}

const saveKeys = () =>
  attempt(async () => {
    if (keys.value)
      await exportToFile({ source: keys.value.source, format: 'quorate', secrets: 'include' }, KEYS_FILE);
  });
</script>

<template>
  <UiDialog
    open
    size="md"
    :title="t('clusterFiles.save.title', { name: cluster.name })"
    :description="t('clusterFiles.save.text')"
    @update:open="emit('close')"
  >
    <form :id="formId" class="flex flex-col gap-3" novalidate @submit.prevent="save">
      <template v-if="shape.answer.value">
        <pre
          class="max-h-48 overflow-auto rounded-md border border-line bg-sunken px-3 py-2 font-mono text-xs select-text"
          tabindex="0"
          role="group"
          aria-label="quorate.yaml"
          translate="no"
          >{{ shape.answer.value.yaml }}</pre>
        <p v-if="!shape.answer.value.hasAccounts" class="text-sm text-warn">
          {{ t('clusterFiles.save.noAccounts') }}
        </p>
        <p
          v-for="flag in shape.answer.value.droppedFlags"
          :key="flag"
          class="text-sm wrap-anywhere text-warn"
        >
          {{ t('clusterFiles.save.dropped', { flag }) }}
        </p>
      </template>
      <UiSwitch
        v-model="form.withKeys"
        :label="t('clusterFiles.save.withKeys')"
        :disabled="!isRunning(cluster)"
      />
      <template v-if="form.withKeys">
        <UiField
          v-slot="field"
          :label="t('clusterFiles.save.prefix')"
          :hint="
            keys
              ? t('clusterFiles.save.keys', { n: formatNumber(keys.count) }, keys.count)
              : t('transfer.export.counting')
          "
          :error="prefix.ok ? null : t('clusterFiles.save.badPrefix')"
        >
          <KeyInput
            v-bind="field"
            v-model="form.prefix"
            :connection="{ kind: 'local', cluster: cluster.id }"
          />
        </UiField>
        <UiSwitch
          v-if="form.withLeased || keys?.leased"
          v-model="form.withLeased"
          :label="t('clusterFiles.save.withLeased')"
          :hint="t('clusterFiles.save.leasedHint')"
        />
        <UiBanner v-if="secretText" tone="warn" :title="secretText" :text="t('clusterFiles.save.secrets')" />
        <UiBanner
          v-if="keys?.isSeparate"
          tone="info"
          :title="t('clusterFiles.save.separate')"
          :text="t('clusterFiles.save.separateText', { name: KEYS_FILE })"
        >
          <template #actions>
            <UiButton size="sm" :busy="busy" :disabled="isWaiting" @click="saveKeys">{{
              t('clusterFiles.save.submit', { name: KEYS_FILE })
            }}</UiButton>
          </template>
        </UiBanner>
      </template>
      <UiFailure v-if="failure" :error="failure" />
    </form>
    <template #footer>
      <UiButton @click="emit('close')">{{ t(keys?.isSeparate ? 'ui.close' : 'ui.cancel') }}</UiButton>
      <UiButton
        variant="primary"
        type="submit"
        :form="formId"
        :busy="isWaiting"
        :disabled="yaml === undefined"
      >
        {{ t('clusterFiles.save.submit', { name: 'quorate.yaml' }) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
