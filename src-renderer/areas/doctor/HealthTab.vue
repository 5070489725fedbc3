<script setup lang="ts">
import { Stethoscope } from '@lucide/vue';
import { useConnection } from '../../connection/current';
import { t } from '../../i18n/text';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiSwitch from '../../ui/form/UiSwitch.vue';
import UiFailure from '../../ui/UiFailure.vue';
import HealthReportView from './HealthReportView.vue';
import { useHealthReports } from './reports';

/** The Health tab. It asks nothing until the user does. */
const connection = useConnection();
const reports = useHealthReports();
</script>

<template>
  <section class="flex max-w-[960px] flex-col gap-4 p-4" :aria-label="t('doctor.heading')">
    <p v-if="!reports.report" class="text-ink-muted">{{ t('doctor.intro') }}</p>
    <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
      <UiButton variant="primary" :icon="Stethoscope" :busy="reports.isRunning" @click="reports.run">
        {{ reports.report ? t('doctor.again') : t('doctor.run') }}
      </UiButton>
      <UiSwitch
        v-model="reports.withHashes"
        :label="t('doctor.withHashes')"
        :hint="t('doctor.withHashesHint')"
      />
      <UiButton v-if="reports.isRunning" @click="reports.cancel">{{ t('doctor.cancel') }}</UiButton>
    </div>
    <UiFailure v-if="reports.error" :error="reports.error" />
    <HealthReportView
      v-else-if="reports.report"
      :key="reports.report.at"
      :report="reports.report"
      :name="connection.name"
      :aria-busy="reports.isRunning"
    />
  </section>
</template>
