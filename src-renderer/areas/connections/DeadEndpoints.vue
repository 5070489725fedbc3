<script setup lang="ts">
import { CircleX } from '@lucide/vue';
import type { FailureValue } from '@shared/contract/base/failures';
import { computed } from 'vue';
import { errorText } from '../../i18n/failure-text';
import { t } from '../../i18n/text';
import { remedyFor } from '../../ui/remedy';
import UiButton from '../../ui/buttons/UiButton.vue';

/** Shown when no endpoint of a connection answers, or none accepts its user: each with its reason. Slot: what the user can do. */
const { endpoints, signIn } = defineProps<{
  /** Whether a user or a password is missing or was refused. */
  signIn: boolean;
  endpoints: readonly { readonly endpoint: string; readonly failure: FailureValue }[];
}>();

/** What the route needs from the user, such as a password. */
const remedy = computed(() =>
  signIn ? null : endpoints.map(({ failure }) => remedyFor(failure)).find(Boolean),
);
</script>

<template>
  <section class="flex flex-col items-center justify-center gap-4 p-6">
    <div class="w-full max-w-[640px]">
      <p class="text-ink-muted">
        {{ signIn ? t('connections.remote.signInText') : t('connections.remote.deadText') }}
      </p>
      <ul class="mt-3 divide-y divide-line rounded-lg border border-line bg-surface">
        <li v-for="{ endpoint, failure } in endpoints" :key="endpoint" class="flex gap-2 px-3 py-2">
          <CircleX class="mt-0.5 size-4 shrink-0 text-danger" aria-hidden="true" />
          <div class="min-w-0">
            <p
              v-if="!errorText(failure).what.includes(endpoint)"
              class="font-mono text-sm break-all select-text"
            >
              {{ endpoint }}
            </p>
            <p class="break-words select-text">
              {{ errorText(failure).what }}
              <span class="text-ink-muted">{{ errorText(failure).next }}</span>
            </p>
          </div>
        </li>
      </ul>
    </div>
    <div class="flex flex-wrap gap-2">
      <UiButton v-if="remedy" variant="primary" @click="remedy.run">{{ remedy.label }}</UiButton>
      <slot :has-remedy="Boolean(remedy)" />
    </div>
  </section>
</template>
