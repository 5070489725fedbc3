<script setup lang="ts">
import { computed } from 'vue';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { roleHintOf } from '../../members/role';
import type { RemoteMember } from '../../members/remote-members';
import UiFailure from '../../ui/UiFailure.vue';

/** What a remote member does, or why it does not answer. */
const { view } = defineProps<{ view: RemoteMember }>();
const members = useMembers();
const roleHint = computed(() => roleHintOf(view.role, members.state?.list?.length ?? Infinity));
</script>

<template>
  <UiFailure v-if="view.role === 'silent'" tone="warn" :error="view.row.failure" />
  <p v-else-if="view.row.isStalled" class="text-warn">{{ t('members.health.stalledHint') }}</p>
  <p v-else class="text-ink-muted">{{ t(`members.roleHint.${roleHint}`) }}</p>
</template>
