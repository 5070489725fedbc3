import { MAX_ASKED } from '@shared/contract/patterns';
import { defineStore } from 'pinia';
import { computed, onScopeDispose, ref, shallowRef } from 'vue';
import { useConnection } from '../../../connection/current';
import { engine } from '../../../rpc/engine';
import { engineNow } from '../../../rpc/engine-clock';

type TimeLeft = Awaited<ReturnType<typeof engine.patterns.timeLeft>>[number];

/** An older answer is not shown as the time that is left. Milliseconds. */
const FRESH_MS = 3500;

/** Ticks once a second while anybody listens. etcd does not announce renewals, so each tick asks for the leases in view. */
const useTicks = defineStore('patterns.seconds', () => {
  const connection = useConnection();
  const now = ref(engineNow());
  const answers = shallowRef({ at: 0, left: new Map<string, TimeLeft>() });
  const listeners = new Set<() => string | null>();
  let timer: ReturnType<typeof setInterval> | undefined;
  let isAsking = false;

  async function tick(): Promise<void> {
    now.value = engineNow();
    const leases = [...new Set([...listeners].flatMap((lease) => lease() ?? []))].slice(0, MAX_ASKED);
    if (isAsking || leases.length === 0 || !connection.ref || document.hidden) return;
    isAsking = true;
    const left = await engine.patterns.timeLeft({ connection: connection.ref, leases }).catch(() => []);
    answers.value = {
      at: engineNow(),
      left: new Map(leases.map((lease, index) => [lease, left[index] ?? 'unknown'])),
    };
    isAsking = false;
  }

  function listen(lease: () => string | null): () => void {
    if (listeners.add(lease).size === 1) {
      timer = setInterval(() => void tick(), 1000);
      queueMicrotask(() => void tick());
    }
    return () => {
      listeners.delete(lease);
      if (listeners.size === 0) clearInterval(timer);
    };
  }
  return { now, answers, listen };
});

/** The time in milliseconds since 1970, and what a lease has left (undefined before the first answer), until the effect scope ends. */
export function useSeconds(lease: () => string | null = () => null) {
  const ticks = useTicks();
  onScopeDispose(ticks.listen(lease));
  const left = computed(() => {
    const answer = ticks.answers.left.get(lease() ?? '');
    return typeof answer === 'object' && ticks.now - ticks.answers.at > FRESH_MS ? 'unknown' : answer;
  });
  return { now: computed(() => ticks.now), left };
}
