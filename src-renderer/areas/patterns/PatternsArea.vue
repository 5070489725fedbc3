<script setup lang="ts">
import { Blocks, Play } from '@lucide/vue';
import type { Site } from '@shared/contract/patterns';
import { firstClients, PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { bytesOf } from '@shared/escaped-text';
import { computed } from 'vue';
import { nameOf } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { toWriteIn } from '../../connection/needs';
import { writeRefusal } from '../../connection/refusal';
import { t } from '../../i18n/text';
import FirstConnection from '../../members/FirstConnection.vue';
import { useStoppedCluster } from '../../members/stopped';
import StoppedCluster from '../../members/StoppedCluster.vue';
import UiButton from '../../ui/buttons/UiButton.vue';
import UiBanner from '../../ui/UiBanner.vue';
import UiEmpty from '../../ui/UiEmpty.vue';
import OpenPrefix from './OpenPrefix.vue';
import PatternsOverview from './PatternsOverview.vue';
import SiteList from './SiteList.vue';
import SitePage from './SitePage.vue';
import { patternIcons } from './state/icons';
import { usePlaygrounds } from './state/playgrounds';
import { useSites } from './state/sites';

/** The four things that people build on etcd, in the cluster that the window shows. */
const connection = useConnection();
const sites = useSites();
const playgrounds = usePlaygrounds();
const stopped = useStoppedCluster();

const pattern = computed(() => sites.known.chosen?.pattern ?? null);
const playground = computed(() =>
  pattern.value && sites.known.chosen?.prefix === null ? playgrounds.of(pattern.value) : null,
);
const prefix = computed(() => sites.known.chosen?.prefix ?? playground.value?.prefix);
const site = computed((): Site | null =>
  pattern.value && prefix.value ? { pattern: pattern.value, prefix: prefix.value } : null,
);
</script>

<template>
  <div v-if="connection.ref" :key="nameOf(connection.ref)" class="flex h-full min-h-0">
    <SiteList :connection="connection.ref" />
    <div class="flex min-w-0 flex-1 flex-col">
      <StoppedCluster v-if="stopped" class="mx-3 mt-3 shrink-0" :cluster="stopped" />
      <UiBanner
        v-if="pattern && !site && playgrounds.isOutdated(pattern)"
        class="mx-3 mt-3 shrink-0"
        tone="info"
        :title="t('playground.outdated')"
        :text="t('playground.outdatedText')"
      />
      <PatternsOverview v-if="!pattern" :connection="connection.ref" />
      <SitePage
        v-else-if="site"
        :key="JSON.stringify([site, !playground])"
        :connection="connection.ref"
        :site="site"
        :playground="playground"
      />
      <UiEmpty
        v-else
        :icon="patternIcons[pattern]"
        :title="t(`playground.question.${pattern}`)"
        :text="t(`playground.answer.${pattern}`)"
      >
        <template #actions>
          <div class="flex flex-col items-center gap-3">
            <UiButton
              variant="primary"
              :icon="Play"
              :disabled="stopped !== null"
              :refusal="writeRefusal(toWriteIn(bytesOf(PLAYGROUND_PREFIX)))"
              :busy="playgrounds.isBusy(pattern, 'start')"
              @click="playgrounds.start(pattern)"
              >{{ t('playground.start') }}</UiButton
            >
            <p class="max-w-md text-sm text-ink-muted">
              {{
                t('playground.cost', {
                  n: firstClients[pattern].length,
                  cluster: connection.name,
                  prefix: PLAYGROUND_PREFIX,
                })
              }}
            </p>
          </div>
        </template>
      </UiEmpty>
    </div>
    <OpenPrefix :connection="connection.ref" />
  </div>
  <UiEmpty
    v-else-if="connection.ready"
    :icon="Blocks"
    :title="t('patterns.noCluster')"
    :text="t('patterns.noClusterText')"
  >
    <template #actions><FirstConnection /></template>
  </UiEmpty>
</template>
