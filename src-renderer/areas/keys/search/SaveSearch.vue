<script setup lang="ts">
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import { MAX_SEARCH_NAME, type SearchQuery } from '@shared/contract/search';
import { computed, ref, useId } from 'vue';
import { t } from '../../../i18n/text';
import { useAttempt } from '../../../actions/attempt';
import { engine } from '../../../rpc/engine';
import UiButton from '../../../ui/buttons/UiButton.vue';
import UiField from '../../../ui/form/UiField.vue';
import UiTextInput from '../../../ui/form/UiTextInput.vue';
import UiDialog from '../../../ui/overlays/UiDialog.vue';
import UiFailure from '../../../ui/UiFailure.vue';
import { useBookmarks } from './queries/bookmarks';

/** Asks for the name under which a query joins the bookmarks. */
const { connection, query } = defineProps<{ connection: ConnectionRef; query: SearchQuery }>();
const emit = defineEmits<{ close: [] }>();
const bookmarks = useBookmarks();
const { busy, error, attempt } = useAttempt();
const form = useId();
const name = ref(query.text.slice(0, MAX_SEARCH_NAME));
const bookmark = computed(() => ({ kind: 'search' as const, name: name.value.trim(), query }));
const isBad = ref(false);

async function save(): Promise<void> {
  isBad.value = bookmark.value.name === '' || bookmark.value.name.length > MAX_SEARCH_NAME;
  if (isBad.value) return;
  await engine.keys.search.bookmarks.add({ connection: presentOf(connection), bookmark: bookmark.value });
  emit('close');
}
</script>

<template>
  <UiDialog open size="sm" :title="t('search.save.title')" @update:open="emit('close')">
    <form :id="form" class="space-y-3" @submit.prevent="attempt(save)">
      <UiField
        v-slot="field"
        :label="t('search.save.name')"
        :hint="t(bookmarks.has(bookmark) ? 'search.save.replaces' : 'search.save.hint')"
        :error="isBad ? t('search.save.badName', { n: MAX_SEARCH_NAME }) : null"
      >
        <UiTextInput v-bind="field" v-model="name" />
      </UiField>
      <UiFailure v-if="error" :error="error" />
    </form>
    <template #footer>
      <UiButton @click="emit('close')">{{ t('ui.cancel') }}</UiButton>
      <UiButton type="submit" :form="form" variant="primary" :busy="busy">{{
        t('search.save.submit')
      }}</UiButton>
    </template>
  </UiDialog>
</template>
