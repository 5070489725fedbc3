import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { computed, type ComputedRef, type EffectScope, effectScope, nextTick } from 'vue';
import { engine } from '../../../rpc/engine';
import { useLiveOf } from '../../../rpc/live';
import { useLeaseClock } from './clock';
import { leftText } from './lease-time';

interface Countdown {
  readonly scope: EffectScope;
  readonly text: ComputedRef<string | null> | undefined;
  users: number;
}

const running = new Map<string, Countdown>();

function start(connection: ConnectionRef, id: string): Countdown {
  const scope = effectScope(true);
  const text = scope.run(() => {
    const clock = useLeaseClock();
    const { state } = useLiveOf(
      () => ({ connection, id }),
      (to, signal) => engine.leases.lease(to, { signal }),
    );
    const row = computed(() => (state.value?.kind === 'here' ? state.value.row : null));
    return computed(() => row.value && leftText(clock.remaining(row.value)));
  });
  return { scope, text, users: 0 };
}

/**
 * The time that a lease has left, as text. All that show one lease share one stream. It outlasts the drawing in which it is
 * released, so a key that moves to another row of a list keeps its time.
 */
export function holdCountdown(connection: ConnectionRef, id: string) {
  const name = JSON.stringify([connection, id]);
  const countdown = running.get(name) ?? start(connection, id);
  running.set(name, countdown);
  countdown.users++;
  function release(): void {
    if (--countdown.users > 0) return;
    countdown.scope.stop();
    running.delete(name);
  }
  return { text: () => countdown.text?.value ?? null, release: () => void nextTick(release) };
}
