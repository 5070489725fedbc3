import { Failure } from '../base/failure';
import { type DrillOrder, type DrillRun, summaryOf } from '@shared/contract/drills';
import { LiveValue } from '../base/live';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { drillDictionary } from './dictionary';
import { Drill, type DrillNeeds } from './drill';
import { DrillLibrary } from './library';
import { readDrill } from './read-drill';

/** Registers the area of drills. */
export function drillsArea(needs: DrillNeeds & { readonly dataFolder: string }, os: Implementer['drills']) {
  const library = new DrillLibrary(needs.dataFolder, needs.log);
  const state = new LiveValue<{ run: DrillRun | null }>({ run: null });
  let drill: Drill | null = null;
  let closing: Promise<void> | null = null;
  const publish = () => (state.value = { run: drill?.state.value ?? null });
  const close = async () => {
    await drill?.close();
    drill = null;
    publish();
  };
  const record = async ({ id, script }: DrillOrder, running: Drill) => {
    await running.ended;
    const { phase, startedAt: at, nodes, cluster } = running.state.value;
    if (id !== undefined && phase.kind === 'ended' && cluster)
      await library.record(id, script, { summary: summaryOf(phase.report), at, nodes, etcd: cluster.etcd });
  };
  const router = {
    list: os.list.handler(async ({ signal }) => serveLive(await library.list(), signal)),
    reload: os.reload.handler(async () => (await library.list()).value),
    dictionary: os.dictionary.handler(({ input }) => drillDictionary(input.language)),
    read: os.read.handler(({ input }) => readDrill(input.yaml)),
    save: os.save.handler(async ({ input }) => ({
      id: await library.save(input.id, input.before, input.yaml),
    })),
    remove: os.remove.handler(({ input }) => library.remove(input.id)),
    watch: os.watch.handler(({ signal }) => serveLive(state, signal)),
    start: os.start.handler(({ input }) => {
      if (drill) throw new Failure('DRILL_OPEN', {});
      drill = new Drill(input, needs);
      drill.state.onChange(publish);
      void record(input, drill);
      publish();
    }),
    next: os.next.handler(({ input }) => drill?.next(input.after)),
    turnPage: os.turnPage.handler(({ input }) => drill?.turnPage(input.by)),
    close: os.close.handler(() => (closing ??= close().finally(() => (closing = null)))),
    report: os.report.handler(({ input }) => drill?.report(input.format, input.language) ?? null),
  };
  return { router, dispose: () => closing ?? drill?.quit() } satisfies Area<unknown>;
}
