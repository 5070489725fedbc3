<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue';
import { useConnection } from '../../connection/current';
import { useRemotes } from '../../connection/remotes';
import { t } from '../../i18n/text';
import { useMembers } from '../../members/members';
import { failureOf } from '../../rpc/failure';
import { provideRemedies } from '../../ui/remedy';
import { causesOf, secretWanted, type UnknownHostKey, unknownKeyIn } from './route/route-failures';
import HostKeyDialog from './route/HostKeyDialog.vue';

/** What a saved connection needs from the user before it works: trust in a host key, or a secret that was not kept. */
const current = useConnection();
const remotes = useRemotes();
const members = useMembers();

const asked = shallowRef<UnknownHostKey | null>(null);

/** The key that keeps the current connection from its cluster. While a dialog about connections is open, it waits. */
const blocking = computed(() => {
  if (!current.remote || remotes.asking) return null;
  const failures = [failureOf(members.error), ...(members.state?.rows ?? []).map(({ failure }) => failure)];
  return unknownKeyIn(failures.filter((each) => each !== null));
});
/** Each key is asked about once by itself. After that, the failure's button asks again. */
const seen = new Set<string>();
watch(blocking, (key) => {
  if (!key || seen.has(`${key.host} ${key.fingerprint}`)) return;
  seen.add(`${key.host} ${key.fingerprint}`);
  asked.value = key;
});

provideRemedies((failure) => {
  const key = unknownKeyIn([failure]);
  if (key) return { label: t('routes.hostKey.check'), run: () => (asked.value = key) };
  const { remote } = current;
  const cause = causesOf(failure).find(secretWanted);
  const secret = cause && secretWanted(cause);
  if (!remote || remotes.asking || !secret) return null;
  return {
    label: t(`routes.enter.${secret}`),
    run: () => (remotes.asking = { about: 'signIn', id: remote.id, cause }),
  };
});
</script>

<template>
  <HostKeyDialog
    v-if="asked"
    :key="asked.fingerprint"
    :host-key="asked"
    @trusted="void members.refresh()"
    @close="asked = null"
  />
</template>
