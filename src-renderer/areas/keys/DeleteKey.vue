<script setup lang="ts">
import { toText } from '@shared/bytes';
import type { KeyValue } from '@shared/contract/keys';
import { leaseText } from '@shared/lease-id';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, onScopeDispose, ref, shallowRef, useId } from 'vue';
import { announceChange } from '../../changes/undo';
import ClusterLine from '../../connection/ClusterLine.vue';
import KubernetesWarning from '../../connection/KubernetesWarning.vue';
import { t } from '../../i18n/text';
import { asConfirmed } from '../../rpc/wire';
import KeyText from '../../values/KeyText.vue';
import { withMarks } from '../../values/key-text';
import UiBanner from '../../ui/UiBanner.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiDialog from '../../ui/overlays/UiDialog.vue';
import UnfinishedJobs from '../../jobs/UnfinishedJobs.vue';
import WriteCancel from '../../members/WriteCancel.vue';
import UiFailure from '../../ui/UiFailure.vue';
import { formatBytes, formatNumber } from '../../words/format';
import { guardOf } from './drafts/drafts';
import { useAttempt } from '../../actions/attempt';
import { engine } from '../../rpc/engine';
import { readAgainAfterOutage } from '../../members/outage';
import { useKeys } from './view/store';

/** Shows what will be deleted, and deletes it only if it is unchanged. Remounted for each question. */
const { connection, path } = defineProps<{ connection: ConnectionRef; path: Uint8Array }>();
const emit = defineEmits<{ removed: [path: Uint8Array] }>();
const open = defineModel<boolean>('open', { required: true });
const keys = useKeys();
const form = useId();
const abort = new AbortController();
onScopeDispose(() => abort.abort());

const name = toText(path);
/** The key as it will be deleted; null when it does not exist. */
const current = shallowRef<KeyValue | null>(null);
const read = ref(false);
const changed = ref(false);
const { busy, error, attempt, conflicted, sender } = useAttempt({ write: { does: 'remove', name } });

async function load(): Promise<void> {
  try {
    const answer = await engine.keys.get({ connection, key: path, revision: null }, { signal: abort.signal });
    error.value = null;
    current.value = answer.current;
    read.value = true;
  } catch (failure) {
    if (!abort.signal.aborted) error.value = failure;
  }
}
void load();
readAgainAfterOutage(() => (read.value ? null : error.value), load);

const facts = computed(() => {
  const now = current.value;
  if (!now) return null;
  const named = { size: formatBytes(now.value.length), revision: formatNumber(now.modRevision) };
  return now.lease === null
    ? t('keys.remove.facts', named)
    : t('keys.remove.factsLease', { ...named, lease: leaseText(now.lease) });
});

async function confirm(): Promise<void> {
  if (!current.value) return;
  await attempt(async () => {
    const given = keys.draftOf(connection, path);
    const result = await engine.keys.remove(
      { connection, key: path, guard: guardOf(current.value) },
      asConfirmed(sender),
    );
    if (result.kind === 'conflict') {
      conflicted(name);
      current.value = result.current;
      changed.value = result.current !== null;
      return;
    }
    // The user may have typed more while the deletion waited for a leader.
    if (keys.draftOf(connection, path) === given) keys.keepDraft(connection, path, null);
    open.value = false;
    announceChange(result.change ?? null, {
      title: t('keys.remove.done', { key: withMarks(name) }),
      text: t('keys.remove.doneText', { revision: formatNumber(result.revision) }),
    });
    emit('removed', path);
  }, forget);
}

function forget(): void {
  current.value = null;
  read.value = false;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    size="sm"
    :title="t('keys.remove.title')"
    :description="t('keys.remove.text')"
  >
    <form :id="form" class="flex flex-col gap-3" @submit.prevent="confirm">
      <ClusterLine :connection="connection" />
      <KubernetesWarning :connection="connection" />
      <div class="rounded-md border border-line bg-sunken px-2 py-1.5">
        <p class="max-h-32 overflow-y-auto font-mono text-xs break-all select-text">
          <KeyText :text="name" />
        </p>
        <p class="mt-1 text-xs text-ink-muted" role="status">
          {{ facts ?? (read ? t('keys.remove.gone') : error ? '' : t('keys.remove.reading')) }}
        </p>
      </div>
      <UiBanner
        v-if="changed && current"
        tone="warn"
        :title="t('keys.remove.changed', { revision: formatNumber(current.modRevision) })"
      />
      <p v-if="keys.draftOf(connection, path)" class="text-warn">{{ t('keys.remove.draft') }}</p>
      <UnfinishedJobs :keys="{ kind: 'key', key: name }" deletes />
      <UiFailure v-if="error" :error="error">
        <template v-if="!read" #actions>
          <UiButton size="sm" @click="load">{{ t('keys.remove.reload') }}</UiButton>
        </template>
      </UiFailure>
    </form>
    <template #footer>
      <WriteCancel :sender="sender" :sent="busy" :ended="read && !current" @leave="open = false" />
      <UiButton
        v-if="!read || current"
        variant="danger"
        type="submit"
        :form="form"
        :busy="busy"
        :disabled="!current"
      >
        {{ changed ? t('keys.remove.submitChanged') : t('keys.remove.submit') }}
      </UiButton>
    </template>
  </UiDialog>
</template>
