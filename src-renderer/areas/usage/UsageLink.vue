<script setup lang="ts">
import { MAX_PATH } from '@shared/contract/keys';
import type { UsageRow } from '@shared/contract/usage';
import { t } from '../../i18n/text';
import PlaceLink from '../../navigation/PlaceLink.vue';
import KeyText from '../../values/KeyText.vue';
import { nameOf, partsOf } from './figures';

/** The name of a key or folder, which opens it in Keys. Within a `folder`, only the rest of its path shows. */
const { row, folder } = defineProps<{ row: UsageRow; folder?: Uint8Array | undefined }>();
</script>

<template>
  <KeyText v-slot="{ text }" class="font-mono" :text="nameOf(row, folder)" one-line>
    <PlaceLink
      v-if="row.path.length <= MAX_PATH"
      area="keys"
      :parts="partsOf(row)"
      :title="t('usage.open')"
      >{{ text }}</PlaceLink
    >
    <template v-else>{{ text }}</template>
  </KeyText>
</template>
