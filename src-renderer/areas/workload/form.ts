import { workloadLimits, type WorkloadPlan } from '@shared/contract/workload';
import { defineKeptForm } from '../../ui/form/kept-form';
import { isWhole, numberIn, type TypedNumber } from '../../ui/form/typed-number';

export type NumberField = keyof typeof workloadLimits;

/** The input of the dialog, kept for each connection. */
export interface WorkloadForm extends Record<NumberField, TypedNumber> {
  pace: 'rate' | 'full';
  /** The endpoints that clients do not talk to. */
  without: readonly string[];
}

export const useWorkloadForms = defineKeptForm('workload', (): WorkloadForm => ({
  pace: 'rate',
  perSecond: 100,
  readPercent: 50,
  keys: 100,
  valueBytes: 128,
  clients: 12,
  minutes: 10,
  seed: 1,
  without: [],
}));

export function isRight(field: NumberField, value: TypedNumber): value is number {
  const { min, max } = workloadLimits[field];
  return isWhole(value, min, max);
}

/** The plan that the form describes, for these endpoints, as far as they are known; null while a field is wrong. */
export function planOf(form: WorkloadForm, endpoints: readonly string[]): WorkloadPlan | null {
  const { pace, perSecond, readPercent, keys, valueBytes, clients, minutes, seed, without } = form;
  const chosen = endpoints.filter((endpoint) => !without.includes(endpoint));
  if (endpoints.length > 0 && chosen.length === 0) return null;
  if (pace === 'rate' && !isRight('perSecond', perSecond)) return null;
  if (
    !isRight('readPercent', readPercent) ||
    !isRight('keys', keys) ||
    !isRight('valueBytes', valueBytes) ||
    !isRight('clients', clients) ||
    !isRight('minutes', minutes) ||
    !isRight('seed', seed)
  )
    return null;
  return {
    perSecond: pace === 'full' ? null : numberIn(perSecond),
    readPercent,
    keys,
    valueBytes,
    clients,
    minutes,
    seed,
    endpoints: chosen.length === 0 ? null : chosen,
  };
}
