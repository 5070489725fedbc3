<script setup lang="ts">
import type { Accounts } from '@shared/contract/access';
import { computed } from 'vue';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { formatNumber } from '../../../words/format';
import { usersWith } from '../accounts/rows';

/** Names the users whom a change of a role concerns. */
const { accounts, role } = defineProps<{ accounts: Accounts; role: string }>();
const NAMED = 8;
const text = computed(() => {
  const users = usersWith(accounts, role);
  if (users.length === 0) return t('access.role.noUsers');
  const more =
    users.length > NAMED ? [t('actions.permitted.more', { n: formatNumber(users.length - NAMED) })] : [];
  return t('access.role.affects', { users: formatList([...users.slice(0, NAMED), ...more]) });
});
</script>

<template>
  <p class="text-sm text-ink-muted">{{ text }}</p>
</template>
