import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { TreeRow } from '@shared/contract/keys';
import type { ValuePreview } from '@shared/contract/values';
import { computed, inject, type InjectionKey, provide } from 'vue';
import { t } from '../../../i18n/text';
import { preferences } from '../../../settings/preferences';
import type { MenuItem } from '../../../ui/overlays/menu';
import { formatBytes, shortened } from '../../../words/format';
import { useValuePreviews } from './value-previews';

/** A value in a few words: what it was recognised as, or else its start. */
export function previewText({ fact, line }: ValuePreview): string {
  if (fact?.is === 'encrypted') return t('contents.preview.encrypted', { ...fact });
  if (fact?.is !== 'object') return line;
  return fact.namespace === '' ? fact.kind : t('contents.preview.object', { ...fact });
}

const STORED = 'quorate.keys.preview';
const choices = ['value', 'size', 'none'] as const;
const chosen = computed(() => choices.find((choice) => choice === preferences.get(STORED)) ?? 'value');

/** The entries of a menu that chooses what the tree shows beside its keys. Reactive. */
export function previewMenu(): readonly MenuItem[] {
  return choices.map((choice) => ({
    kind: 'check',
    id: `preview ${choice}`,
    label: t(`contents.preview.choice.${choice}`),
    checked: chosen.value === choice,
    run: () => preferences.set(STORED, choice),
  }));
}

type PreviewOf = (row: TreeRow | undefined) => string;
const previewKey: InjectionKey<PreviewOf> = Symbol('preview');
/** More characters than this have no room beside a key, and only cost layout. */
const MAX_LENGTH = 80;

/** Gives the tree below this component its previews. No value is read while the user wants none. */
export function providePreviews(connection: ConnectionRef): void {
  const previews = useValuePreviews(connection);
  provide(previewKey, (row) => {
    const keyPreview = row && chosen.value !== 'none' && previews.of(row);
    if (!keyPreview) return '';
    if (chosen.value === 'size') return formatBytes(keyPreview.size);
    const text = previewText(keyPreview.preview);
    return shortened(text, MAX_LENGTH);
  });
}

/** The text beside a row of the tree; empty for none. Ask for all rows of a drawing, as for `ValuePreviews.of`. */
export function usePreviews(): PreviewOf {
  return inject(previewKey, () => '');
}
