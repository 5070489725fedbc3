import { computed, type ComputedRef } from 'vue';
import { type Command, registerCommands } from '../../../actions/commands';
import { t, type TextsIn } from '../../../i18n/text';
import { copied } from '../../../lists/copies';
import type { Column } from '../../../ui/list/columns';
import type { MenuItem } from '../../../ui/overlays/menu';
import { copyAnnounced } from '../../../words/announce';
import { cellOf, cellText, type ColumnId, type MemberEntry } from './cells';
import { asEtcdctlJson, asEtcdctlTable } from './copy';

/** The member table as it is shown. */
interface Table {
  readonly entries: readonly MemberEntry[];
  readonly columns: readonly Column<ColumnId>[];
}

type CopyForm = 'text' | 'csv' | 'table' | 'json';
const forms: readonly { readonly form: CopyForm; readonly name: TextsIn<'members.command'> }[] = [
  { form: 'text', name: 'copyText' },
  { form: 'csv', name: 'copyCsv' },
  { form: 'table', name: 'copyTable' },
  { form: 'json', name: 'copyJson' },
];

/** Copies of the member table: as it is shown, or as etcdctl prints it. They are commands, too. */
export function useTableCopies(table: () => Table): { readonly menu: ComputedRef<readonly MenuItem[]> } {
  function written(form: CopyForm): string {
    const { entries, columns } = table();
    const all = entries.map(({ row }) => row);
    if (form === 'table') return asEtcdctlTable(all);
    if (form === 'json') return asEtcdctlJson(all);
    const rows = entries.map((entry) =>
      columns.map(({ id }) => {
        const cell = cellOf(id, entry);
        const text = cellText(cell);
        if (cell.kind === 'text') return { text, value: cell.value ?? text };
        return cell.kind === 'flag' ? { text } : { text, value: null };
      }),
    );
    return copied(form, { columns, rows });
  }
  const copy = (form: CopyForm) => void copyAnnounced(written(form), t('members.table.copied'));
  const isEmpty = () => table().entries.length === 0;

  registerCommands(() =>
    forms.map(({ form, name }): Command => {
      const words = { id: `members.${name}`, title: t(`members.command.${name}`), group: t('members.title') };
      return { ...words, enabled: () => !isEmpty(), run: () => copy(form) };
    }),
  );
  const hints = (): Partial<Record<CopyForm, string>> => ({
    table: t('members.table.copyTableHint'),
    json: t('members.table.copyJsonHint'),
  });
  const menu = computed(() =>
    forms.map(({ form, name }): MenuItem => ({
      kind: 'item',
      id: form,
      label: t(`members.table.${name}`),
      hint: hints()[form],
      run: () => copy(form),
    })),
  );
  return { menu };
}
