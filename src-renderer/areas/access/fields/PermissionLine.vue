<script setup lang="ts">
import type { Permission } from '@shared/contract/access';
import { computed } from 'vue';
import { rangeText } from '../../../i18n/range-text';
import { t } from '../../../i18n/text';
import { rangeFormOf } from './range-form';

/** What a permission allows, and on which keys, for a flex row. */
const { permission } = defineProps<{ permission: Permission }>();
const kind = computed(() => rangeFormOf(permission).kind);
</script>

<template>
  <span class="w-26 shrink-0">{{ t(`access.permission.kind.${permission.access}`) }}</span>
  <span class="min-w-0 flex-1 font-mono text-xs wrap-anywhere select-text">{{ rangeText(permission) }}</span>
  <span class="shrink-0 text-xs text-ink-muted">{{ t(`access.range.kind.${kind}`) }}</span>
</template>
