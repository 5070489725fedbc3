<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { engineInfo } from '../../rpc/engine';
import CheckForUpdates from './CheckForUpdates.vue';
import SettingsSection from './SettingsSection.vue';
const facts = computed(() => {
  const info = engineInfo.value;
  if (!info) return [];
  return [
    { name: t('settings.about.version'), value: info.version },
    { name: t('settings.about.host'), value: t(`settings.about.hosts.${info.host}`) },
    { name: t('settings.about.platform'), value: info.platform },
    { name: t('settings.about.licence'), value: 'Apache-2.0' },
  ];
});
</script>

<template>
  <SettingsSection :title="t('settings.about.title')" :text="t('settings.about.text')">
    <dl class="grid w-fit grid-cols-[auto_auto] gap-x-8 gap-y-1">
      <template v-for="fact in facts" :key="fact.name">
        <dt class="text-ink-muted">{{ fact.name }}</dt>
        <dd class="select-text">{{ fact.value }}</dd>
      </template>
    </dl>
    <CheckForUpdates />
  </SettingsSection>
</template>
