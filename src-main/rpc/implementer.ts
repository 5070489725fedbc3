import { mapEventIterator } from '@orpc/client';
import { type AnySchema, getEventIteratorSchemaDetails } from '@orpc/contract';
import { implement, ORPCError } from '@orpc/server';
import type { WriteIntent, WriteQuestion } from '@shared/contract/base/writes';
import { contract } from '@shared/contract/contract';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { Log } from '../base/log';
import { isOpenToAudience } from './audience';
import { asContractError } from './errors';
import type { CallContext } from './open-streams';
import { closing } from './streams';

/**
 * These procedures return a whole value, and are called for each row that the arrow keys pass. On a slow link they wait
 * until earlier answers have arrived, because an answer cannot be cancelled once it is sent.
 */
const WHOLE_VALUES: ReadonlySet<string> = new Set(['keys.get', 'values.whole', 'watch.event']);

export interface WriteCall {
  readonly isConfirmed: boolean;
  readonly signal: AbortSignal | undefined;
}

/** A `permit` is disposed of when its call has ended. */
export type Admission =
  | { readonly kind: 'admitted'; readonly permit?: Disposable }
  | { readonly kind: 'ask'; readonly question: WriteQuestion };

interface Guard {
  admit(intent: WriteIntent, call: WriteCall): Promise<Admission>;
}

/**
 * The contract, ready for its procedures. Anything that a procedure throws, at once or in its stream, leaves as an
 * error of the contract. A stream is refused with TOO_MANY_STREAMS, before it is opened, when its transport has so many.
 * Every call of a `writing` procedure passes `guard` first.
 */
export function implementer(log: Log, guard?: Guard) {
  return implement(contract)
    .$context<CallContext>()
    .use(async ({ next, path, signal, context, procedure }, input) => {
      // After an abort nobody receives the error, and it is usually the cancellation itself.
      const explained = (error: unknown) =>
        signal?.aborted ? error : asContractError(error, path.join('.'), log);
      let ended: (() => void) | undefined;
      try {
        if (context.isAudience && !isOpenToAudience(path.join('.'), input))
          throw new Failure('VIEW_ONLY', {});
        if (isStream(procedure['~orpc'].outputSchema)) ended = context.streams.add();
        if (context.delivery && WHOLE_VALUES.has(path.join('.'))) {
          await context.delivery.caughtUp(signal);
          signal?.throwIfAborted();
        }
        const result = await next();
        if (!ended) return result;
        const error = (failure: unknown) => Promise.resolve(explained(failure));
        const output = result.output as AsyncGenerator<unknown, void, void>;
        const mapped = mapEventIterator(output, { value: (value) => Promise.resolve(value), error });
        return { ...result, output: closing(paced(mapped, context, signal), ended, signal) };
      } catch (error) {
        ended?.();
        throw explained(error);
      }
    })
    .use(async ({ next, signal, context, procedure }, input) => {
      const intent = procedure['~orpc'].meta.intentOf?.(input);
      if (!intent || !guard) return next();
      const admission = await guard.admit(intent, { isConfirmed: context.confirmed === true, signal });
      // Not a `Failure`, whose message would repeat the values.
      if (admission.kind === 'ask') throw new ORPCError('CONFIRMATION_NEEDED', { data: admission.question });
      try {
        return await next();
      } finally {
        await admission.permit?.dispose();
      }
    });
}

/** Takes the next value only when the earlier ones have arrived. A slow link then skips states instead of queueing them. */
async function* paced<T>(source: AsyncIterable<T>, { delivery }: CallContext, signal?: AbortSignal) {
  for await (const value of source) {
    yield value;
    await delivery?.caughtUp(signal);
  }
}

function isStream(output: AnySchema | undefined): boolean {
  return getEventIteratorSchemaDetails(output) !== undefined;
}

export type Implementer = ReturnType<typeof implementer>;
