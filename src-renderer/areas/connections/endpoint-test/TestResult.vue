<script setup lang="ts">
import { CircleCheck, CircleX, FileBadge } from '@lucide/vue';
import type { ConnectionTest } from '@shared/contract/connections';
import { computed, ref, watch } from 'vue';
import { failureText } from '../../../i18n/failure-text';
import { following } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import { formatMs } from '../../../words/format';
import { unknownKeyIn } from '../route/route-failures';
import HostKeyDialog from '../route/HostKeyDialog.vue';
import { certificateLines } from './certificate-lines';
import { failuresIn } from './connection-test';
import EndpointReports from './EndpointReports.vue';

/** What a test found: each hop, each endpoint, and how long the certificates last. It asks about an unknown host key. */
const { result, running } = defineProps<{ result: ConnectionTest; running: boolean }>();
const emit = defineEmits<{ cancel: []; retry: [] }>();

const hostKey = computed(() => unknownKeyIn(failuresIn(result)));
const isAsking = ref(false);
watch(
  () => hostKey.value && `${hostKey.value.host} ${hostKey.value.fingerprint}`,
  (key) => (isAsking.value = key !== null),
  { immediate: true },
);

const certificates = computed(() => certificateLines(result.certificates, Date.now()));
const tones = { fine: 'text-ink-muted', soon: 'text-warn', expired: 'text-danger' } as const;
</script>

<template>
  <EndpointReports
    :reports="result.reports"
    :running="running"
    :is-route-broken="result.hops.some(({ failure }) => failure !== null)"
    @cancel="emit('cancel')"
  >
    <template #before>
      <li
        v-for="(hop, at) in result.hops"
        :key="at"
        class="flex gap-2 border-t border-line px-3 py-1.5 text-sm"
      >
        <CircleX v-if="hop.failure" class="mt-0.5 size-3.5 shrink-0 text-danger" aria-hidden="true" />
        <CircleCheck v-else class="mt-0.5 size-3.5 shrink-0 text-ok" aria-hidden="true" />
        <div class="min-w-0 flex-1">
          <p class="flex flex-wrap items-baseline gap-x-3">
            <span>{{ t(`routes.hop.${hop.kind}`) }}</span>
            <span class="font-mono break-all select-text" :data-hint="hop.fingerprint">{{ hop.name }}</span>
            <span class="sr-only">{{
              hop.failure ? t('connections.test.failed') : t('connections.test.ok')
            }}</span>
            <span v-if="!hop.failure" class="text-ink-muted">{{ formatMs(hop.ms) }}</span>
          </p>
          <p v-if="hop.failure" class="wrap-anywhere select-text">
            <span class="text-danger">{{ failureText(hop.failure).what }}</span>
            <span v-if="!hostKey" class="text-ink-muted">{{ following(failureText(hop.failure).next) }}</span>
          </p>
        </div>
        <UiButton v-if="hop.failure && hostKey" size="sm" @click="isAsking = true">
          {{ t('routes.hostKey.check') }}
        </UiButton>
      </li>
    </template>
    <template #after>
      <li
        v-for="line in certificates"
        :key="line.id"
        class="flex gap-2 border-t border-line px-3 py-1.5 text-sm"
      >
        <FileBadge class="mt-0.5 size-3.5 shrink-0" :class="tones[line.state]" aria-hidden="true" />
        <p class="flex min-w-0 flex-1 flex-wrap items-baseline gap-x-3">
          <span>{{ line.role }}</span>
          <span class="font-mono break-all empty:hidden">{{ line.subject }}</span>
          <span :class="tones[line.state]">{{ line.lasts }}</span>
        </p>
      </li>
    </template>
  </EndpointReports>
  <HostKeyDialog
    v-if="hostKey && isAsking"
    :host-key="hostKey"
    @trusted="emit('retry')"
    @close="isAsking = false"
  />
</template>
