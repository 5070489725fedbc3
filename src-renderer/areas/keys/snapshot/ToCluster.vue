<script setup lang="ts">
import { fromText } from '@shared/bytes';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ConnectionSource } from '@shared/contract/sources';
import { computed, ref, useId } from 'vue';
import PlaceName from '../../../changes/PlaceName.vue';
import { openReview } from '../../../changes/review';
import { isSameConnection, nameOf } from '../../../connection/choice';
import { type Connection, namespaceOf, useConnection } from '../../../connection/current';
import { t } from '../../../i18n/text';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiSelect from '../../../ui/form/UiSelect.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import { isFolder, type KeySubject } from '../view/subject';
import { samePlace } from './same-place';

/** Asks which cluster a key or folder of the snapshot goes back to, or is compared with. Then opens the review. */
const { connection, subject, kind } = defineProps<{
  connection: ConnectionRef;
  subject: KeySubject;
  kind: 'restore' | 'compare';
}>();
const open = defineModel<boolean>('open', { required: true });
const [form, all] = [useId(), useConnection()];
const title = computed(() => t(`snapshots.bringBack.title.${kind}`, { name: all.name }));

const clusters = computed(() => all.connections.filter((each) => each.kind !== 'snapshot'));
const options = computed(() => clusters.value.map((each) => ({ value: nameOf(each.ref), label: each.name })));
const likely = [all.snapshot?.origin ?? null, all.lastCluster].flatMap((wanted) =>
  clusters.value.filter((each) => isSameConnection(each.ref, wanted)),
);
const chosen = ref([...likely, ...clusters.value].map((each) => nameOf(each.ref))[0] ?? '');
const cluster = computed(() => clusters.value.find((each) => nameOf(each.ref) === chosen.value));

function prefixOf(each: Connection): Uint8Array {
  const read = fromText(namespaceOf(each));
  return read.ok ? read.bytes : new Uint8Array(0);
}
const place = computed(() => {
  if (!all.current || !cluster.value) return null;
  const namespaces = { from: prefixOf(all.current), to: prefixOf(cluster.value) };
  return samePlace({ path: subject.path, isFolder: isFolder(subject) }, namespaces);
});
const namespace = computed(() => (cluster.value ? namespaceOf(cluster.value) : ''));
const sourceAt = (prefix: Uint8Array): ConnectionSource => ({
  kind: 'connection',
  connection: presentOf(connection),
  prefix,
  ...(connection.at !== undefined && { revision: connection.at }),
  ...(!isFolder(subject) && { selection: { kind: 'listed', keys: [prefix], folders: [] } }),
});

function submit(): void {
  if (!place.value || !cluster.value) return;
  const target = { connection: cluster.value.ref, prefix: place.value.target };
  open.value = false;
  openReview({
    title: title.value,
    request: { kind, source: sourceAt(place.value.source), target, remove: kind === 'compare' },
  });
}
</script>

<template>
  <UiDialog v-model:open="open" :title="title" :description="t(`snapshots.bringBack.text.${kind}`)">
    <form :id="form" class="flex flex-col gap-3" novalidate @submit.prevent="submit">
      <PlaceName class="max-w-full self-start" :place="sourceAt(subject.path)" />
      <UiField
        v-slot="{ id }"
        class="wrap-anywhere"
        :label="t('snapshots.bringBack.cluster')"
        :hint="namespace ? t('snapshots.bringBack.inNamespace', { namespace }) : undefined"
        :error="cluster && !place ? t('snapshots.bringBack.outside', { namespace }) : null"
      >
        <UiSelect :id="id" v-model="chosen" :options="options" :label="t('snapshots.bringBack.cluster')" />
      </UiField>
    </form>
    <template #footer>
      <UiButton @click="open = false">{{ t('ui.cancel') }}</UiButton>
      <UiButton variant="primary" type="submit" :form="form" :disabled="!place">
        {{ t(`snapshots.bringBack.submit.${kind}`) }}
      </UiButton>
    </template>
  </UiDialog>
</template>
