import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { HealthReport } from '@shared/contract/doctor';
import { defineStore } from 'pinia';
import { computed, ref, shallowReactive } from 'vue';
import { nameOf } from '../../connection/choice';
import { useConnection } from '../../connection/current';
import { cancellableCalls } from '../../rpc/cancellable';
import { engine } from '../../rpc/engine';

type Outcome = { readonly report: HealthReport } | { readonly error: unknown };

/** The latest health report of the connection on display. Those of other connections are kept. */
export const useHealthReports = defineStore('healthReports', () => {
  const connection = useConnection();
  const outcomes = shallowReactive(new Map<string, Outcome>());
  const calls = cancellableCalls();
  const withHashes = ref(false);
  const id = computed(() => (connection.ref ? nameOf(connection.ref) : ''));
  const outcome = computed(() => outcomes.get(id.value));

  async function check(of: ConnectionRef): Promise<void> {
    const name = nameOf(of);
    if (calls.has(name)) return;
    const input = { connection: of, hashes: withHashes.value };
    try {
      const report = await calls.run(name, (signal) => engine.doctor.check(input, { signal }));
      if (report) outcomes.set(name, { report });
    } catch (error) {
      outcomes.set(name, { error });
    }
  }

  return {
    withHashes,
    report: computed(() => (outcome.value && 'report' in outcome.value ? outcome.value.report : null)),
    error: computed(() => (outcome.value && 'error' in outcome.value ? outcome.value.error : null)),
    isRunning: computed(() => calls.has(id.value)),
    run: () => {
      if (connection.ref) void check(connection.ref);
    },
    cancel: () => calls.cancel(id.value),
  };
});
