<script setup lang="ts">
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Site, SiteState } from '@shared/contract/patterns';
import type { ClientEvent, PlaygroundState } from '@shared/contract/playground';
import { computed, ref, watch } from 'vue';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import UiBadge from '../../ui/UiBadge.vue';
import UiTabs from '../../ui/UiTabs.vue';
import SecretsButton from '../../values/SecretsButton.vue';
import { shortened } from '../../words/format';
import { playgroundText } from '../../words/playground';
import CompareConfig from './config/CompareConfig.vue';
import ConfigForm from './config/ConfigForm.vue';
import ConfigHistory from './config/ConfigHistory.vue';
import { useConfigEditor } from './config/editor';
import EditSchema from './config/EditSchema.vue';
import EntryList from './site/EntryList.vue';
import TimedLines from './site/TimedLines.vue';
import { flappingIn, summaryOf } from './site/words';
import { usePlaygrounds } from './state/playgrounds';
import { useSeconds } from './state/seconds';

/** What etcd has at a site, and beside it what has happened there. */
const { connection, site, state, playground } = defineProps<{
  connection: ConnectionRef;
  site: Site;
  state: SiteState;
  playground: PlaygroundState | null;
}>();
const playgrounds = usePlaygrounds();
const { now } = useSeconds();
const editor = site.pattern === 'config' ? useConfigEditor(connection, site.prefix, () => state) : null;

/** Instances that are named as flapping, and lines of changes. */
const [MAX_FLAPPING, MAX_LINES] = [3, 200];

const flapping = computed(() =>
  site.pattern === 'discovery' ? flappingIn(state.history, now.value).slice(0, MAX_FLAPPING) : [],
);
const changes = computed(() =>
  state.history
    .flatMap(({ revision, at, keys }) => keys.map((key) => ({ id: `${revision} ${key.name}`, at, ...key })))
    .slice(0, MAX_LINES)
    .map((line) => {
      const kind = line.before === null ? 'came' : line.after === null ? 'went' : 'became';
      const [before, after] = [line.before, line.after].map((who) => shortened(who ?? '', 80));
      return { id: line.id, at: line.at, text: t(`patterns.history.${kind}`, { before, after }) };
    }),
);
const tones: Partial<Record<ClientEvent['kind'], string>> = {
  fenced: 'text-ok',
  damages: 'text-danger',
  crashes: 'text-danger',
  expires: 'text-warn',
};
const journal = computed(() =>
  (playground?.journal ?? []).map(({ at, what, skipped }) => ({
    at,
    text: inTurn([playgroundText(what), ...(skipped ? [t('playground.skipped', {}, skipped)] : [])]),
    tone: 'kind' in what ? tones[what.kind] : 'font-medium',
  })),
);

const tabs = computed(() => [
  ...(playground ? [{ id: 'journal', label: t('playground.journal') }] : []),
  { id: 'changes', label: t('patterns.history.title') },
]);
const tab = ref('changes');
// Each lesson opens the tab that it speaks of.
watch(
  () => playgrounds.lessons.get(site.prefix),
  (lesson) => (tab.value = playground && (!editor || lesson === 'failover') ? 'journal' : 'changes'),
  { immediate: true },
);
</script>

<template>
  <div
    class="grid flex-1 shrink-0 auto-rows-[minmax(180px,1fr)] gap-2 @min-[680px]:min-h-44 @min-[680px]:basis-0 @min-[680px]:auto-rows-[minmax(0,1fr)] @min-[680px]:grid-cols-[minmax(0,1fr)_clamp(260px,35%,480px)]"
  >
    <section
      class="flex min-w-0 flex-col overflow-clip rounded-lg border border-line bg-surface"
      :aria-label="t('patterns.inEtcd')"
    >
      <div
        class="flex min-h-8 shrink-0 flex-wrap items-center gap-x-2 border-b border-line pr-1.5 pl-3 text-sm"
      >
        <h3 class="shrink-0 font-semibold">{{ t('patterns.inEtcd') }}</h3>
        <p class="min-w-0 flex-1 truncate">
          {{ state.status === 'live' ? summaryOf(site, state, now) : t('patterns.staleText') }}
        </p>
        <SecretsButton v-if="editor?.hasSecrets" :is-masked="editor.isMasked" @click="editor.toggleSecrets" />
        <template v-if="editor"><EditSchema :editor="editor" /><CompareConfig :editor="editor" /></template>
        <UiBadge :tone="state.status === 'live' ? 'ok' : 'warn'">{{
          t(`patterns.status.${state.status}`)
        }}</UiBadge>
      </div>
      <p v-for="each in flapping" :key="each.who" class="border-b border-line px-3 py-1 text-sm text-warn">
        {{ t('patterns.flapping', each) }}
      </p>
      <ConfigForm v-if="editor" :editor="editor" :apps="playground?.clients.map(({ name }) => name) ?? []" />
      <EntryList v-else-if="state.entries.length > 0" class="flex-1 basis-0" :site="site" :state="state" />
    </section>
    <div class="flex min-w-0 flex-col overflow-hidden rounded-lg border border-line bg-surface">
      <UiTabs v-model="tab" :tabs="tabs" :label="t('playground.journal')">
        <template #journal><TimedLines :lines="journal" :label="t('playground.journal')" /></template>
        <template #changes>
          <ConfigHistory
            v-if="editor"
            :editor="editor"
            :history="state.history"
            :is-recalling="state.isRecalling"
          />
          <TimedLines v-else :lines="changes" :label="t('patterns.history.title')" />
        </template>
      </UiTabs>
    </div>
  </div>
</template>
