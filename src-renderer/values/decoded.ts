import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type Ahead, type DecodedValue, type FormatName, SMALL_TEXT } from '@shared/contract/values';
import { MASK } from '@shared/values/secrets';
import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import { restAfterDrawing } from '../rpc/batch';
import { engine, transportState } from '../rpc/engine';
import { onBindingsChange } from './bindings';
import { isPlain } from './value-mode';

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** The steps to decode by, and whether those that are certain follow them. */
export interface Route {
  readonly steps: FormatName[];
  readonly further: boolean;
  /** Whether the user has asked to see it, however large it is. */
  readonly anySize?: boolean;
}
export const AUTOMATIC: Route = { steps: [], further: true };

/** A value after its steps, with the key that it was read from. */
export interface Decoding<P extends Pair> extends DecodedValue {
  readonly of: P;
  readonly content: Uint8Array;
}

/** After a larger content, the window gets time for input. Bytes. */
const QUICK_TO_DRAW = 64 * 1024;

/** What the engine has sent along with a value, which saves sending the value back. Only `masked` is used more than once. */
export const decodedAhead = new WeakMap<Uint8Array, Ahead>();

/** A value that the engine has not judged is hidden. */
function asStored<P extends Pair>(of: P): Decoding<P> {
  const { masked } = decodedAhead.get(of.value) ?? { masked: MASK };
  return {
    of,
    content: of.value,
    steps: [],
    language: null,
    fact: null,
    masked,
    choices: [],
    readings: [],
    stopped: null,
  };
}

/** Whether a value can be shown before it is decoded: it is plain text, and the engine has said what is secret in it. */
function isReady(value: Uint8Array): boolean {
  return decodedAhead.has(value) && isPlain(value);
}

/**
 * Decodes a value that may change, one call at a time, until the effect scope ends. `now` stays with the value before
 * until the next is decoded, so an edit must start from `now.of`. A value that fails is shown as it is stored.
 */
export function useDecoded<P extends Pair>(
  connection: ConnectionRef,
  source: () => P | null,
  route: () => Route = () => AUTOMATIC,
) {
  const abort = new AbortController();
  onScopeDispose(() => abort.abort());
  const answer = shallowRef<Decoding<P> | null>(null);
  const error = shallowRef<unknown>(null);

  async function decode(of: P, by: Route): Promise<Decoding<P>> {
    const { key, value } = of;
    error.value = null;
    if (value.length > SMALL_TEXT && by.steps.length === 0 && isReady(value)) return asStored(of);
    try {
      const ahead = decodedAhead.get(value);
      const { decoded, ticket } = (by === AUTOMATIC ? ahead : undefined) ?? {};
      if (ahead) decodedAhead.set(value, { masked: ahead.masked ?? (ahead.decoded?.masked && MASK) });
      const options = { signal: abort.signal };
      const found =
        decoded ??
        (ticket === undefined ? null : await engine.values.decodeSent({ ticket }, options)) ??
        (await engine.values.decode({ connection, key, value, ...by }, options));
      return { ...found, of, content: found.content ?? value };
    } catch (failure) {
      if (!isPlain(value)) error.value = failure;
      return asStored(of);
    }
  }

  let isDue = false;
  let last = Promise.resolve();
  function again(): void {
    if (isDue) return;
    isDue = true;
    last = last.then(async () => {
      isDue = false;
      const of = abort.signal.aborted ? null : source();
      answer.value = of && (await decode(of, route()));
      if (answer.value && answer.value.content.length > QUICK_TO_DRAW) await restAfterDrawing();
    });
  }
  onBindingsChange(() => connection, again);
  watch([source, route], again, { immediate: true, flush: 'sync' });
  watch(transportState, (state) => {
    if (state === 'open' && error.value) again();
  });

  const now = computed(() => {
    const of = source();
    if (!of) return null;
    const isAtHand = answer.value?.of !== of && !answer.value?.steps.length && isReady(of.value);
    return isAtHand ? asStored(of) : answer.value;
  });
  return {
    now,
    error,
    /** Whether a content that was held back is on its way. */
    isFetching: computed(() => now.value?.stopped?.why === 'unasked' && route().anySize === true),
    /** Shows what was just saved, without waiting for the engine to decode it. */
    assume(of: P, steps: FormatName[], content: Uint8Array): void {
      const like = answer.value?.steps.join() === steps.join() ? answer.value : asStored(of);
      answer.value = { ...like, of, steps, content, masked: answer.value?.masked && MASK };
    },
  };
}
