<script setup lang="ts">
import { Download, PackagePlus } from '@lucide/vue';
import { computed, ref } from 'vue';
import { t } from '../i18n/text';
import UiButton from '../ui/buttons/UiButton.vue';
import UiFailure from '../ui/UiFailure.vue';
import UiField from '../ui/form/UiField.vue';
import UiTextInput from '../ui/form/UiTextInput.vue';
import CopyableText from '../words/CopyableText.vue';
import EtcdJob from './EtcdJob.vue';
import { useToolchain } from './toolchain';
import { parseVersion } from './version';

/**
 * Gets an etcd: an official release, or the system's package. Shows the running job and how it ended. Used in
 * the settings, and wherever etcd is missing.
 */
const toolchain = useToolchain();

const isPresent = (version: string | null | undefined) =>
  toolchain.installs.some((each) => each.source === 'app' && each.version === version);

/** Whether an etcd on PATH, which is where a package puts it, can be used. */
const hasPackage = computed(() =>
  toolchain.installs.some(({ source, problem }) => source === 'path' && problem === null),
);

/** null until the user types. Meanwhile the field shows the default version, unless that is already installed. */
const typed = ref<string | null>(null);
const offered = computed(() => toolchain.state?.offered ?? []);
const usual = computed(() => offered.value[0] ?? '');
const text = computed({
  get: () => typed.value ?? (isPresent(usual.value) ? '' : usual.value),
  set: (value: string) => (typed.value = value),
});
const version = computed(() => parseVersion(text.value));
const error = computed(() =>
  text.value.trim() !== '' && version.value === null ? t('toolchain.download.invalid') : null,
);
const present = computed(() => version.value !== null && isPresent(version.value));

/** Who vouches for what would be downloaded. */
const hint = computed(() => {
  if (present.value) return t('toolchain.download.present');
  if (version.value === null || !toolchain.state) return t('toolchain.download.hint');
  const { pinned, releaseHost: host } = toolchain.state;
  const pins = pinned.includes(version.value);
  return pins ? t('toolchain.download.pinned') : t('toolchain.download.vouched', { host });
});

function start(): void {
  if (version.value !== null && !present.value && !toolchain.installing)
    void toolchain.download(version.value);
}
</script>

<template>
  <div class="flex flex-col gap-4">
    <EtcdJob v-if="toolchain.job" :job="toolchain.job" />
    <UiFailure v-if="toolchain.refused" :error="toolchain.refused" />
    <form v-if="!toolchain.installing" class="flex flex-col gap-1" @submit.prevent="start">
      <UiField
        v-slot="{ id, describedBy, invalid }"
        :label="t('toolchain.download.label')"
        :hint="hint"
        :error="error"
      >
        <div class="flex flex-wrap items-center gap-2">
          <UiTextInput
            :id="id"
            v-model="text"
            class="max-w-36"
            mono
            :placeholder="usual"
            :invalid="invalid"
            :described-by="describedBy"
          />
          <UiButton
            type="submit"
            :variant="toolchain.ready === false ? 'primary' : 'default'"
            :icon="Download"
            :disabled="version === null || present"
          >
            {{ t('toolchain.download.start') }}
          </UiButton>
          <div role="group" :aria-label="t('toolchain.download.offered')" class="flex items-center gap-1">
            <span class="text-xs text-ink-muted">{{ t('toolchain.download.offered') }}</span>
            <UiButton v-for="each in offered" :key="each" size="sm" @click="text = each">
              {{ each }}
            </UiButton>
          </div>
        </div>
      </UiField>
    </form>
    <div
      v-if="toolchain.state?.systemPackage && !hasPackage && !toolchain.installing"
      class="flex flex-col gap-1"
    >
      <p class="text-sm font-medium text-ink-muted">{{ t('toolchain.package.label') }}</p>
      <div class="flex gap-2">
        <CopyableText
          class="flex-1"
          :text="toolchain.state.systemPackage.command"
          :what="t('toolchain.package.command')"
        />
        <UiButton
          v-if="toolchain.state.systemPackage.runnable"
          :icon="PackagePlus"
          @click="toolchain.installPackage()"
        >
          {{ t('toolchain.package.install') }}
        </UiButton>
      </div>
      <p class="text-xs text-ink-faint">{{ t('toolchain.package.hint') }}</p>
    </div>
  </div>
</template>
