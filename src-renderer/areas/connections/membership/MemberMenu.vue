<script setup lang="ts">
import { t } from '../../../i18n/text';
import type { RemoteMember } from '../../../members/remote-members';
import UiMenu from '../../../ui/overlays/UiMenu.vue';
import { useMemberActions } from './member-actions';

/** The menu of a remote member, beside its name in the details. */
const { view } = defineProps<{ view: RemoteMember }>();
const actions = useMemberActions();
</script>

<template>
  <UiMenu :label="t('members.ring.actions', { name: view.name })" align="end" :items="actions.menu(view)" />
</template>
