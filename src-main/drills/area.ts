import { Failure } from '../base/failure';
import type { HostCapabilities } from '../base/host/capabilities';
import { type DrillOrder, type DrillRun, summaryOf } from '@shared/contract/drills';
import { derived, LiveValue } from '../base/live';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { drillDictionary } from './dictionary';
import { Drill, type DrillNeeds } from './drill';
import { DrillLibrary } from './library';
import { checkedOrder } from './program/check-order';
import { readDrill } from './read-drill';

interface Needs extends DrillNeeds {
  readonly host: Pick<HostCapabilities, 'terminal'>;
}

/** Registers the area of drills. */
export function drillsArea(needs: Needs, os: Implementer['drills']) {
  const library = new DrillLibrary(needs.dataFolder, needs.log);
  const state = new LiveValue<{ run: DrillRun | null }>({ run: null });
  // The command, output and keys of the user's program are not for an audience.
  const forAudience = derived(state, ({ run }) => ({ run: run?.program ? null : run }));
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
    watch: os.watch.handler(({ context, signal }) =>
      serveLive(context.isAudience ? forAudience : state, signal),
    ),
    output: os.output.handler(({ signal }) =>
      serveLive(drill?.program?.output ?? new LiveValue({ text: '', isCut: false }), signal),
    ),
    programEnded: os.programEnded.handler(({ input }) => drill?.program?.programEnded(input.status)),
    interrupt: os.interrupt.handler(() => drill?.program?.interrupt()),
    start: os.start.handler(async ({ input }) => {
      const order = await checkedOrder(input, needs.host.terminal);
      if (drill) throw new Failure('DRILL_OPEN', {});
      drill = new Drill(order, needs);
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
