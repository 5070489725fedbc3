<script setup lang="ts">
import { t } from '../i18n/text';
import UiBanner from '../ui/UiBanner.vue';
import { useMembers } from './members';

/** For a dialog that revokes leases. Renders nothing unless the connection goes through etcd's gRPC proxy. */
const members = useMembers();
</script>

<template>
  <UiBanner
    v-if="members.state?.isProxied"
    tone="warn"
    :title="t('members.proxied.moreKeys')"
    :text="t('members.proxied.namespace')"
  />
</template>
