import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { PlanRequest, PlanState, RowKind, Writing } from '@shared/contract/changes';
import { causeText, errorText, Failure, failureOf, isFailure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { LiveValue } from '../base/live';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import type { SourceOpener } from '../sources/source';
import { type Layout, layoutOf } from './applying/layout';
import { ServerLimits } from './cluster/server-limits';
import { Target } from './cluster/target';
import type { Journal } from './journal/journal';
import { Draft } from './planning/draft';
import { planEdits } from './planning/of-edits';
import { planResume, planUndo } from './planning/of-journal';
import { planCopy, planDiff, planInPlace, planMove, planSync } from './planning/of-sources';
import type { Planned, Planning } from './planning/planner';
import { NamedKeys } from './rows/naming';
import { Rows } from './rows/rows';

export interface PlanNeeds {
  readonly connections: Pick<Connections, 'client' | 'spec'>;
  readonly sources: SourceOpener;
  readonly journal: Journal;
  readonly log: Log;
}

/** A plan that can be applied as it is checked now. */
export interface Approved extends Planned {
  readonly target: Target;
  readonly rows: Rows;
  readonly layout: Layout;
  readonly limits: ServerLimits;
  readonly canUndo: boolean;
}

/** What a request would write, and which of its rows are checked. It starts reading at once, and writes nothing. */
export class Plan implements Disposable {
  readonly id = randomUUID();
  readonly state = new LiveValue<PlanState>({ phase: 'planning', plan: this.id, read: 0, total: null });
  readonly rows: Rows;
  readonly #abort = new AbortController();
  /** Resolves when nothing is being read or worked out. Never rejects. */
  #work: Promise<void>;
  #planned: Planned | null = null;
  #writer: { readonly target: Target; readonly limits: ServerLimits } | null = null;
  #layout: Layout | null = null;
  #isSealed = false;

  constructor(
    private readonly request: PlanRequest,
    private readonly needs: PlanNeeds,
  ) {
    // Each call that is under way listens to it.
    setMaxListeners(0, this.#abort.signal);
    this.rows = new Rows(needs.journal.folder);
    this.#work = this.#plan().catch((error: unknown) => this.#fail(error));
  }

  /** Waits until the rows are complete. Throws what the plan has failed with. */
  async ready(): Promise<Planned> {
    for (let work = null; work !== this.#work;) await (work = this.#work);
    const state = this.state.value;
    if (state.phase === 'failed') throw new Failure(state.failure.code, state.failure.data);
    return this.planned;
  }

  /** CHANGE_GONE unless the rows are complete. */
  get planned(): Planned {
    if (!this.#planned || this.#abort.signal.aborted) throw new Failure('CHANGE_GONE', {});
    return this.#planned;
  }

  /** Does nothing once the plan is approved. */
  check(which: { indexes: readonly number[] } | { kinds: readonly RowKind[] }, isChecked: boolean): void {
    const { rows, planned } = this;
    if (this.#isSealed) return;
    const indexes =
      'kinds' in which ? rows.where((at) => which.kinds.includes(rows.kindAt(at))) : which.indexes;
    for (const index of indexes)
      if (index < rows.length && rows.kindAt(index) !== 'equal') rows.set(index, 'checked', isChecked);
    this.#layout = null;
    this.#publish(planned);
    const work: Promise<void> = this.#work
      .then(() => (this.#work === work ? this.#layOut(planned) : undefined))
      .catch((error: unknown) => this.#fail(error));
    this.#work = work;
  }

  /** Ends the checking. KEYS_COLLIDE, READ_ONLY. */
  async approve(): Promise<Approved> {
    const planned = await this.ready();
    if (!this.#writer || !this.#layout) throw new Failure('READ_ONLY', { action: 'Txn' });
    if (this.#isStopped) throw new Failure('KEYS_COLLIDE', this.collisions());
    this.#isSealed = true;
    const { rows } = this;
    return {
      ...planned,
      ...this.#writer,
      rows,
      layout: this.#layout,
      canUndo: this.#canUndo(rows.checked()),
    };
  }

  /** The keys that collide. For an undone move, those at its target. */
  collisions(): NamedKeys['data'] {
    const { rows } = this;
    const indexes = rows.where((index) => rows.kindAt(index) === 'collision');
    const named = new NamedKeys();
    for (const index of indexes.subarray(0, NamedKeys.MAX)) {
      const { key, before, from } = rows.at(index);
      named.add(before || !from ? key : from.key);
    }
    return { ...named.data, count: indexes.length };
  }

  async dispose(): Promise<void> {
    if (this.#abort.signal.aborted) return;
    this.#abort.abort();
    await this.#work;
    this.rows.release();
  }

  async #plan(): Promise<void> {
    const { connections, sources, journal } = this.needs;
    const { request, rows } = this;
    const [{ signal }, opened] = [this.#abort, new DisposableStore()];
    const onProgress = (read: number, total: number | null) => {
      this.state.value = { phase: 'planning', plan: this.id, read, total };
    };
    const collisions = 'collisions' in request ? request.collisions : 'stop';
    const planned = await planOf(request, {
      ...{ sources, journal, signal, opened },
      targetOf: (connection, bound) => new Target(connection, connections.client(connection), sources, bound),
      draftFor: (target) =>
        new Draft(rows, {
          target,
          collisions,
          budget: target ? journal.budget.bytes : Infinity,
          signal,
          onProgress,
        }),
    }).finally(() => opened.dispose());
    await planned.draft.finish();
    const { target } = planned;
    if (target && !(await this.#isReadOnly(target.connection))) {
      const key = new Uint8Array(rows.length > 0 ? rows.at(0).key : []);
      this.#writer = { target, limits: new ServerLimits(target.client, key) };
    }
    await this.#layOut(planned);
    this.#planned = planned;
    this.#publish(planned);
  }

  async #isReadOnly(connection: ConnectionRef): Promise<boolean> {
    return (
      connection.at !== undefined || (await this.needs.connections.spec(connection)).access === 'read-only'
    );
  }

  async #layOut(planned: Planned): Promise<void> {
    if (!this.#writer) return;
    const work = this.#work;
    const { target, limits } = this.#writer;
    const needs = {
      target,
      limits,
      mayNest: !planned.resumes?.isRangeBusy,
      signal: this.#abort.signal,
    };
    const layout = await layoutOf(this.rows, this.rows.checked(), needs);
    if (work !== this.#work) return;
    this.#layout = layout;
    if (this.#planned) this.#publish(planned);
  }

  get #isStopped(): boolean {
    const { request, rows } = this;
    if (!('collisions' in request) || request.collisions !== 'stop') return false;
    return rows.where((index) => rows.kindAt(index) === 'collision').length > 0;
  }

  #canUndo(checked: Uint32Array): boolean {
    const { rows } = this;
    const bytes = checked.reduce((sum, index) => sum + rows.bytesAt(index), 0);
    return bytes <= this.needs.journal.budget.bytes && !checked.some((index) => rows.is(index, 'unkept'));
  }

  #publish({
    kind,
    target,
    draft,
    foreignLeases = 0,
    sourceRevision = null,
    isPartial = false,
  }: Planned): void {
    const { rows } = this;
    const checked = rows.checked();
    this.state.value = {
      phase: 'ready',
      plan: this.id,
      kind,
      connection: target?.connection ?? null,
      counts: rows.count(rows.where(() => true)),
      checked: rows.count(checked),
      writing: this.#writer ? this.#layout && writingOf(this.#layout) : { kind: 'readOnly' },
      canUndo: this.#canUndo(checked),
      isStopped: this.#isStopped,
      withoutLease: draft.withoutLease.data.count + foreignLeases,
      sourceRevision: sourceRevision === null ? null : String(sourceRevision),
      isPartial,
    };
  }

  #fail(error: unknown): void {
    if (this.#abort.signal.aborted) return;
    const { log } = this.needs;
    if (isFailure(error)) log.info('a plan failed', { code: error.code, cause: causeText(error) });
    else
      log.error('a plan failed unexpectedly', {
        stack: error instanceof Error ? error.stack : errorText(error),
      });
    this.state.value = { phase: 'failed', plan: this.id, failure: failureOf(error) };
  }
}

function planOf(request: PlanRequest, planning: Planning): Promise<Planned> {
  switch (request.kind) {
    case 'delete':
    case 'lease':
      return planInPlace(request, planning);
    case 'move':
      return planMove(request, planning);
    case 'copy':
      return planCopy(request, planning);
    case 'import':
    case 'compare':
    case 'restore':
      return planSync(request, planning);
    case 'diff':
      return planDiff(request, planning);
    case 'edit':
      return planEdits(request, planning);
    case 'undo':
      return planUndo(request.change, planning);
    case 'resume':
      return planResume(request.change, planning);
  }
}

function writingOf(layout: Layout): Writing {
  return layout.kind === 'batches' ? { kind: 'batches', batches: layout.batches } : { kind: 'transaction' };
}
