import type { PlanRequest } from '@shared/contract/changes';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type ApplyNeeds, startApplying, type Started } from './apply-job';
import { Plan, type PlanNeeds } from './plan';

/** The plans that are open. */
export class Plans implements Disposable {
  readonly #open = new Map<string, Plan>();
  readonly #started = new WeakMap<Plan, Promise<Started>>();

  constructor(private readonly needs: PlanNeeds & ApplyNeeds) {}

  open(request: PlanRequest): Plan {
    const plan = new Plan(request, this.needs);
    this.#open.set(plan.id, plan);
    return plan;
  }

  /** CHANGE_GONE. */
  get(id: string): Plan {
    const plan = this.#open.get(id);
    if (!plan) throw new Failure('CHANGE_GONE', {});
    return plan;
  }

  async close(plan: Plan): Promise<void> {
    this.#open.delete(plan.id);
    await this.#started.get(plan)?.catch(() => undefined);
    await plan.dispose();
  }

  /** A second call returns the same job. */
  apply(plan: Plan): Promise<Started> {
    const started =
      this.#started.get(plan) ?? plan.approve().then((approved) => startApplying(approved, this.needs));
    this.#started.set(plan, started);
    return started;
  }

  /** Undoes a change exactly, or not at all: KEYS_CHANGED, LEASE_ENDED, CANNOT_UNDO. */
  async undo(change: string): Promise<Started> {
    const plan = this.open({ kind: 'undo', change, collisions: 'stop' });
    try {
      const { draft } = await plan.ready();
      const changed = plan.collisions();
      if (changed.count > 0) throw new Failure('KEYS_CHANGED', changed);
      if (draft.withoutLease.data.count > 0) throw new Failure('LEASE_ENDED', draft.withoutLease.data);
      return await this.apply(plan);
    } finally {
      await this.close(plan);
    }
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#open.values()].map((plan) => this.close(plan)));
  }
}
