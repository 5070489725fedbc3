import type { DrillOrder, ReportFormat } from '@shared/contract/drills';
import { translatedDrill } from '@shared/drill-words';
import { defineStore } from 'pinia';
import * as v from 'valibot';
import { computed, reactive, watch } from 'vue';
import { usePendingActions } from '../../actions/pending-actions';
import { useConnection } from '../../connection/current';
import { spoken } from '../../i18n/language';
import { keptOverReload } from '../../navigation/kept';
import { startPresenting } from '../../navigation/presenting';
import { engine } from '../../rpc/engine';
import { useLive } from '../../rpc/live';
import { download } from '../../ui/files';
import { askBeforeLeaving } from '../../ui/form/unsaved';
import { announceFailure } from '../../words/announce';
import { useDrillDictionary } from './dictionary';

/** An edit that is not saved, and the text that it began with. */
interface Draft {
  readonly before: string;
  readonly yaml: string;
}

/** The drill that runs, and what the window keeps of the others while it shows something else. */
export const useDrills = defineStore('drills', () => {
  const connection = useConnection();
  const { run: act, busy } = usePendingActions();
  const feed = useLive((signal) => engine.drills.watch({}, { signal }));
  const dictionary = useDrillDictionary();
  const run = computed(() => {
    const written = feed.state.value?.run;
    return written ? translatedDrill(written, dictionary.value) : null;
  });
  const drafts = reactive(new Map<string, Draft>());
  askBeforeLeaving(() => drafts.size > 0);

  /** What this window does once the drill that it started has its cluster. */
  let onCluster: (() => void) | null = null;
  watch(
    () => run.value?.cluster?.id,
    (id) => {
      if (id === undefined) return;
      onCluster?.();
      onCluster = null;
    },
  );
  function showCluster(): void {
    if (run.value?.cluster) connection.select({ kind: 'local', cluster: run.value.cluster.id });
  }
  function present(): void {
    showCluster();
    startPresenting();
  }
  /** Throws as `drills.start`. */
  async function begin(order: DrillOrder): Promise<void> {
    onCluster = order.isStepwise ? present : showCluster;
    await engine.drills.start(order).catch((error: unknown) => {
      // The next cluster may be that of another window's drill.
      onCluster = null;
      throw error;
    });
  }

  return {
    run,
    dictionary,
    drafts,
    chosen: keptOverReload('drills.chosen', v.string(), 'kill-leader'),
    present,
    begin,
    start: (order: DrillOrder) => act('start drill', () => begin(order)),
    next: () => act('next step', () => engine.drills.next({ after: run.value?.step ?? 0 })),
    turnPage: (by: -1 | 1) => engine.drills.turnPage({ by }).catch(announceFailure),
    close: () => act('close drill', () => engine.drills.close()),
    isClosing: computed(() => busy('close drill')),
    saveReport: (format: ReportFormat) =>
      act('save report', async () =>
        download(
          `drill-report.${format === 'junit' ? 'xml' : format}`,
          (await engine.drills.report({ format, language: spoken().language })) ?? '',
        ),
      ),
  };
});
