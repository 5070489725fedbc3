<script setup lang="ts">
import { Vote } from '@lucide/vue';
import { nameOf } from '../connection/choice';
import { t } from '../i18n/text';
import { useHeldWrites } from '../members/held-writes';
import UiButton from '../ui/buttons/UiButton.vue';

/** Says that changes wait for a leader, whichever connection is shown, and lets the user take them back. */
const held = useHeldWrites();
</script>

<template>
  <div role="status" class="shrink-0">
    <p
      v-for="{ at, ids, name, isCancelling } in held.waiting"
      :key="nameOf(at)"
      class="flex min-h-7 items-center gap-2 border-b border-candidate/35 bg-candidate/10 px-3 py-1 text-sm"
    >
      <Vote class="size-3.5 shrink-0 text-candidate" aria-hidden="true" />
      <span>
        <strong class="font-medium">{{ t('shell.held.what') }}</strong>
        {{ t('shell.held.next', { n: ids.length, name }, ids.length) }}
      </span>
      <UiButton size="sm" class="ml-auto" :busy="isCancelling" @click="held.cancel(ids, at)">
        {{ t('shell.held.cancel') }}
      </UiButton>
    </p>
  </div>
</template>
