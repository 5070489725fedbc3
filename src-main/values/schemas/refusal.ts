import type { FailureData } from '@shared/contract/base/failures';
import { Failure } from '../../base/failure';

export type Refusal = FailureData<'SCHEMA_REFUSED'>;

/** Why files make no schema. `detail` is what their parser says. */
export function refused(why: Refusal['why'], file = '', detail = ''): Failure<'SCHEMA_REFUSED'> {
  return new Failure('SCHEMA_REFUSED', { why, file: file.slice(0, 300), detail: detail.slice(0, 300) });
}
