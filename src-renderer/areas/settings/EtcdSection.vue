<script setup lang="ts">
import { t } from '../../i18n/text';
import EtcdInstaller from '../../toolchain/EtcdInstaller.vue';
import EtcdInstalls from './EtcdInstalls.vue';
import EtcdMirror from './EtcdMirror.vue';
import EtcdPath from './EtcdPath.vue';
import SettingsSection from './SettingsSection.vue';
</script>

<template>
  <SettingsSection :title="t('toolchain.title')" :text="t('toolchain.text')">
    <EtcdInstalls />
    <EtcdInstaller />
    <EtcdMirror />
    <EtcdPath />
  </SettingsSection>
</template>
