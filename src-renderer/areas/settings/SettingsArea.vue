<script setup lang="ts">
import { computed } from 'vue';
import { failureText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import UiBanner from '../../ui/UiBanner.vue';
import UiFailure from '../../ui/UiFailure.vue';
import AboutSection from './AboutSection.vue';
import AppearanceSection from './AppearanceSection.vue';
import DataSection from './DataSection.vue';
import EtcdSection from './EtcdSection.vue';
import LanguageSection from './LanguageSection.vue';
import RefreshSection from './RefreshSection.vue';
import { useSettings } from '../../settings/settings';

/** Everything one can set, and what this is. Each change holds at once. */
const settings = useSettings();
/** A refused path is reported at its field. */
const refused = computed(() =>
  settings.refused && !('etcdPaths' in settings.refused.change) ? settings.refused.error : null,
);
/** Why these are not the settings that were saved, and what follows; null when they are. */
const unread = computed(() => {
  const problem = settings.state?.problem;
  if (!problem) return null;
  const { what, next } = failureText(problem);
  return { what, next: problem.code === 'FILE_NEWER' ? t('settings.notSaved') : next };
});
</script>

<template>
  <div class="h-full overflow-y-auto">
    <div class="@container mx-auto max-w-[880px] px-8 pt-6 pb-10">
      <h1 class="mb-1 text-xl font-semibold">{{ t('settings.title') }}</h1>
      <UiBanner v-if="unread" tone="warn" class="my-3" :title="unread.what" :text="unread.next" />
      <UiFailure v-if="refused" class="my-3" :error="refused" />
      <div>
        <AppearanceSection />
        <LanguageSection />
        <EtcdSection />
        <RefreshSection />
        <DataSection />
        <AboutSection />
      </div>
    </div>
  </div>
</template>
