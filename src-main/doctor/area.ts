import { setMaxListeners } from 'node:events';
import { presentOf } from '@shared/contract/base/connection-ref';
import { Failure } from '../base/failure';
import { linkedAbort } from '../etcd/signals';
import type { Implementer } from '../rpc/implementer';
import { gather, type Sources } from './facts/gather';
import { judge } from './judge';

/** Registers the area of the health report. */
export function doctorArea(sources: Sources, os: Implementer['doctor']) {
  const router = {
    check: os.check.handler(async ({ input, signal }) => {
      const checking = linkedAbort(signal);
      // Each question to each member listens to it.
      setMaxListeners(0, checking.signal);
      try {
        const facts = await gather(
          sources,
          { ...input, connection: presentOf(input.connection) },
          checking.signal,
        );
        if (checking.signal.aborted) throw new Failure('CANCELLED', { action: 'doctor' });
        return judge(facts);
      } finally {
        checking.abort();
        void checking.dispose();
      }
    }),
  };
  return { router };
}
