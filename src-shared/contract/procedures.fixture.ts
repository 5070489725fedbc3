import { type AnyContractRouter, getEventIteratorSchemaDetails, isContractProcedure } from '@orpc/contract';
import { contract } from './contract';

interface Listed {
  /** Such as `keys.put`. */
  readonly name: string;
  readonly isWriting: boolean;
  readonly isStream: boolean;
}

function listOf(router: AnyContractRouter, path: readonly string[]): Listed[] {
  if (!isContractProcedure(router))
    return Object.entries(router).flatMap(([name, each]) => listOf(each, [...path, name]));
  const isStream = getEventIteratorSchemaDetails(router['~orpc'].outputSchema) !== undefined;
  return [{ name: path.join('.'), isWriting: 'intentOf' in router['~orpc'].meta, isStream }];
}

/** Every procedure of the contract. */
export const procedures = listOf(contract, []);
