<script setup lang="ts">
import { Undo2, X } from '@lucide/vue';
import type { Change } from '@shared/contract/changes';
import { connectionName } from '../connection/connection-name';
import { useConnection } from '../connection/current';
import { t } from '../i18n/text';
import { whereText } from '../jobs/change-words';
import { engine } from '../rpc/engine';
import UiIconButton from '../ui/buttons/UiIconButton.vue';
import UiDialog from '../ui/overlays/UiDialog.vue';
import UiColourMark from '../ui/UiColourMark.vue';
import UiEmpty from '../ui/UiEmpty.vue';
import { announceFailure } from '../words/announce';
import { formatDateTime } from '../words/format';
import ChangeButtons from './ChangeButtons.vue';
import { canGoOn, canUndo, useJournal, whatText } from './journal';

/** The user's own changes: what, where and when, with Undo or the reason why there is none. */
const journal = useJournal();
const all = useConnection();

const whyNot = ({ undo }: Change) => (undo === 'possible' ? null : t(`changes.undo.whyNot.${undo}`));
/** A finished change keeps its undo, so that a click beside the button loses nothing. */
const canForget = (change: Change) => canGoOn(change) || (change.state === 'done' && !canUndo(change));
const forget = ({ id }: Change) => engine.changes.forget({ change: id }).catch(announceFailure);
</script>

<template>
  <UiDialog
    v-model:open="journal.isShown"
    size="lg"
    :title="t('changes.journal.title')"
    :description="t('changes.journal.text')"
  >
    <ul v-if="journal.all.length > 0" class="divide-y divide-line rounded-md border border-line bg-surface">
      <li
        v-for="change in journal.all"
        :key="change.id"
        class="flex items-center gap-2.5 py-2 pr-2 pl-3 [contain-intrinsic-size:auto_36px] [content-visibility:auto]"
        :aria-label="whatText(change)"
      >
        <UiColourMark :colour="all.find(change.connection)?.colour ?? null" />
        <div class="min-w-0 flex-1">
          <p class="font-medium" :class="{ 'text-warn': canGoOn(change) }">{{ whatText(change) }}</p>
          <p class="text-xs break-words text-ink-muted select-text">
            {{ whereText(change, connectionName(change.connection)) }} ·
            <time :datetime="change.at">{{ formatDateTime(change.at) }}</time>
          </p>
        </div>
        <p v-if="whyNot(change)" class="max-w-52 text-right text-xs text-ink-faint">{{ whyNot(change) }}</p>
        <ChangeButtons :id="change.id" @opened="journal.isShown = false" />
        <UiIconButton
          v-if="canForget(change)"
          size="sm"
          :icon="X"
          :label="t('changes.journal.forget')"
          @click="forget(change)"
        />
      </li>
    </ul>
    <UiEmpty v-else :icon="Undo2" :title="t('changes.journal.empty')" />
  </UiDialog>
</template>
