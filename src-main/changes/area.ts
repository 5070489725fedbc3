import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { ListViews, serveLive } from '../rpc/streams';
import type { Values } from '../values/values';
import type { ApplyNeeds } from './apply-job';
import { intendedByPlan, intendedByUndo } from './intended';
import type { PlanNeeds } from './plan';
import { PlanList, rowValues, shownRows } from './plan-rows';
import { Plans } from './plans';

type Needs = PlanNeeds & ApplyNeeds & { readonly values: Pick<Values, 'previews'> };

/** Registers the area of changes. */
export function changesArea(needs: Needs, os: Implementer['changes']) {
  const { journal, values } = needs;
  const plans = new Plans(needs);
  const views = new ListViews<number, PlanList>();
  const router = {
    plan: os.plan.handler(({ input, signal }) => {
      const plan = plans.open(input);
      return serveLive(plan.state, signal, { dispose: () => plans.close(plan) });
    }),
    rows: {
      open: os.rows.open.handler(({ input, signal }) =>
        views.open(new PlanList(plans.get(input.plan), input.kinds), signal),
      ),
      rows: os.rows.rows.handler(async ({ input, signal }) => {
        const page = views.rows(input);
        return { ...page, rows: await shownRows(views.source(input.view).plan, page.rows, values, signal) };
      }),
    },
    check: os.check.handler(({ input }) => {
      plans.get(input.plan).check(input.rows, input.isChecked);
    }),
    values: os.values.handler(({ input, signal }) => rowValues(plans.get(input.plan), input.index, signal)),
    apply: os.apply.handler(({ input }) => plans.apply(plans.get(input.plan))),
    journal: os.journal.handler(({ signal }) => serveLive(journal.state, signal)),
    undo: os.undo.handler(({ input }) => plans.undo(input.change)),
    forget: os.forget.handler(({ input }) => {
      journal.remove(journal.ended(input.change));
    }),
  };
  return {
    router,
    handles: {
      plan: (id) => intendedByPlan(plans.get(id)),
      change: (id) => intendedByUndo(journal.ended(id)),
    },
    retain: (isThere) => journal.retain(isThere),
    dispose: () => plans.dispose(),
  } satisfies Area<unknown>;
}
