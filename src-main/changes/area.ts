import { Failure } from '../base/failure';
import type { Implementer } from '../rpc/implementer';

/** Registers the area of changes. */
export function changesArea(_needs: object, os: Implementer['changes']) {
  const gone = (): never => {
    throw new Failure('CHANGE_GONE', {});
  };
  const router = {
    plan: os.plan.handler(gone),
    rows: { open: os.rows.open.handler(gone), rows: os.rows.rows.handler(gone) },
    check: os.check.handler(gone),
    values: os.values.handler(gone),
    apply: os.apply.handler(gone),
    journal: os.journal.handler(gone),
    undo: os.undo.handler(gone),
    forget: os.forget.handler(gone),
  };
  return { router };
}
