import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { MAX_ROWS } from '@shared/contract/base/procedures';
import type { PlanRow, ReadyPlan } from '@shared/contract/changes';
import { PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { CANARY, MAX_SETTINGS, SCHEMA } from '@shared/patterns/config';
import { bytesOf, escapedOf } from '@shared/escaped-text';
import { openReview } from '../../../changes/review';
import { formatList } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { showToast } from '../../../ui/overlays/toast';
import { formatNumber, shortened } from '../../../words/format';
import type { ConfigEditor, Draft } from './editor';

/*
 * Compare and Roll back in the review dialog. The checked rows go to the editor instead of the dialog's job, because a
 * configuration's writes must pass its schema.
 */

/** Shows how another configuration differs. The checked settings become edits of the form. */
export function reviewComparison(
  editor: ConfigEditor,
  other: { readonly connection: ConnectionRef; readonly prefix: string },
): void {
  const prefix = bytesOf(other.prefix);
  const except = { keys: [SCHEMA, CANARY].map((name) => bytesOf(other.prefix + name)), folders: [] };
  const selection = { kind: 'listed' as const, keys: [], folders: [prefix], except };

  async function take(plan: ReadyPlan): Promise<void> {
    if (plan.checked.new + plan.checked.changed > MAX_SETTINGS) {
      showToast({ tone: 'warn', title: t('patterns.compare.tooMany', { max: formatNumber(MAX_SETTINGS) }) });
      return;
    }
    const rows = await checkedRows(plan);
    const all = await Promise.all(rows.map(({ index }) => engine.changes.values({ plan: plan.plan, index })));
    for (const { key, after } of all) {
      const value = after && toText(after.value);
      if (value && after.masked !== undefined) editor.noteSecret(value, escapedOf(after.masked));
      editor.set(nameOf(editor, key), value);
    }
  }

  openReview({
    get title() {
      return t('patterns.compare.title');
    },
    request: {
      kind: 'compare',
      source: { kind: 'connection', connection: other.connection, prefix, selection },
      target: { connection: editor.connection, prefix: bytesOf(editor.prefix) },
      remove: true,
    },
    get notes() {
      return [t('patterns.compare.hint')];
    },
    instead: {
      get label() {
        return t('patterns.compare.take');
      },
      run: take,
    },
  });
}

/** Shows what a rollback writes, because the history can move under the pointer. A key that changes meanwhile refuses it. */
export function reviewRollBack(editor: ConfigEditor, title: string, edits: readonly Draft[]): void {
  async function send(plan: ReadyPlan): Promise<void> {
    const names = new Set((await checkedRows(plan)).map(({ key }) => nameOf(editor, key)));
    void editor.sendReviewed(edits.filter(({ name }) => names.has(name)));
  }

  openReview({
    title,
    request: {
      kind: 'edit',
      as: 'restore',
      connection: editor.connection,
      clusterId: edits[0]?.clusterId,
      edits: edits.map(({ name, value, lease, modRevision }) => ({
        key: bytesOf(editor.prefix + name),
        value: value === null ? null : bytesOf(value),
        lease,
        modRevision,
      })),
      collisions: 'stop',
    },
    // A playground gives its own lease to every key.
    notes: editor.prefix.startsWith(PLAYGROUND_PREFIX) ? [] : leaseNotes(edits),
    instead: { label: t('patterns.history.rollBack'), run: send },
  });
}

function leaseNotes(edits: readonly Draft[]): string[] {
  return (['regainsLease', 'losesLease', 'keepsLease'] as const).flatMap((change) => {
    const names = edits.filter((edit) => leaseChangeOf(edit) === change).map(({ name }) => name);
    const named = { names: shortened(formatList(names), 200) };
    return names.length > 0 ? t(`patterns.history.${change}`, named, names.length) : [];
  });
}

/** What becomes of a key's lease; null when it has none before and after. */
function leaseChangeOf({ value, lease, readLease }: Draft) {
  if (value === null) return null;
  if (lease) return 'regainsLease';
  if (readLease === undefined) return null;
  return lease === null ? 'losesLease' : 'keepsLease';
}

function nameOf({ prefix }: ConfigEditor, key: Uint8Array): string {
  return toText(key.subarray(bytesOf(prefix).length));
}

async function checkedRows({ plan }: ReadyPlan): Promise<PlanRow[]> {
  const rows: PlanRow[] = [];
  const list = await engine.changes.rows.open({ plan, kinds: ['new', 'changed', 'removed'] });
  for await (const { view, length } of list) {
    for (let from = 0; from < length; from += MAX_ROWS) {
      const page = await engine.changes.rows.rows({ view, from, to: from + MAX_ROWS });
      rows.push(...page.rows.filter(({ isChecked }) => isChecked));
    }
    break;
  }
  return rows;
}
