import type { CommandRow } from '@shared/contract/etcdctl';
import { useRemotes } from '../../connection/remotes';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import { engine, engineInfo } from '../../rpc/engine';
import { useDock } from '../../navigation/dock';
import { showToast } from '../../ui/overlays/toast';
import { announceFailure, copyAnnounced } from '../../words/announce';
import { typeIntoTerminal } from '../../navigation/terminal-input';
import { fitsLine, MAX_LINE_BYTES } from '../../navigation/terminal-line';

/** The actions on a command of the log. */
export function useCommand() {
  const dock = useDock();
  const remotes = useRemotes();

  /** Says where it ran, if its connection no longer has any of those endpoints; otherwise null. */
  function movedNote({ connection, endpoints }: CommandRow): string | null {
    if (connection.kind !== 'remote' || !endpoints) return null;
    const now = remotes.connections.find(({ id }) => id === connection.id)?.endpoints;
    if (!now || now.some((each) => endpoints.includes(each))) return null;
    return t('etcdctl.moved', { endpoints: formatList(endpoints) });
  }

  /** The whole line; null and a toast when it is unavailable. */
  async function lineOf({ seq }: CommandRow): Promise<string | null> {
    try {
      const { line } = await engine.etcdctl.line({ seq });
      if (line === null) showToast({ tone: 'warn', title: t('etcdctl.gone') });
      return line;
    } catch (error) {
      announceFailure(error);
      return null;
    }
  }

  async function copy(row: CommandRow): Promise<void> {
    const line = await lineOf(row);
    if (line !== null) await copyAnnounced(line, t('etcdctl.copied'));
  }

  /** Why it cannot be typed into a terminal, in words; null when it can. */
  function disabledReason(row: CommandRow): string | null {
    if (engineInfo.value?.terminal !== true) return t('etcdctl.noTerminal');
    if (row.caveat) return t(`etcdctl.caveat.${row.caveat}`);
    // A row counts characters, so a line that passes here may still have too many bytes.
    return row.length > MAX_LINE_BYTES ? t('etcdctl.tooLong') : movedNote(row);
  }

  /**
   * Types it into a terminal of its connection and shows that terminal; pressing Enter is left to the user.
   * Shows a toast when that fails.
   */
  async function typeInTerminal(row: CommandRow): Promise<void> {
    const reason = disabledReason(row);
    if (reason !== null) {
      showToast({ tone: 'warn', title: reason });
      return;
    }
    const line = await lineOf(row);
    if (line === null) return;
    if (!fitsLine(line)) showToast({ tone: 'warn', title: t('etcdctl.tooLong') });
    else if (await typeIntoTerminal(row.connection, line)) dock.show('terminal');
  }

  return { copy, disabledReason, movedNote, typeInTerminal };
}
