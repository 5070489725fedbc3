import { fork } from 'node:child_process';
import { once } from 'node:events';
import * as v from 'valibot';
import { grpcOptions } from '../../../src-main/etcd/client/grpc-options';
import { WIDEST_WINDOW } from '../../../src-main/etcd/client/http2/sessions';
import { type Filled, KEYS } from './filled';

/** Ten seconds of changes. */
export const CHURN = { count: 200_000, rate: 20_000, among: KEYS };

/** Time and lag in milliseconds; how many keys were kept, and in how many bytes. */
const cost = v.object({
  endedAt: v.number(),
  ms: v.number(),
  p99: v.number(),
  max: v.number(),
  keys: v.number(),
  bytes: v.number(),
});

/** Starts `other-process.cjs` with the engine's options for gRPC. The result runs one of its ways. */
export function otherClient({ cluster, parts }: Pick<Filled, 'cluster' | 'parts'>) {
  const options = JSON.stringify({
    ...grpcOptions,
    'grpc.max_receive_message_length': -1,
    'grpc-node.flow_control_window': WIDEST_WINDOW,
  });
  const { host } = new URL(cluster.node('n1').clientUrl);
  const child = fork('test/bench/scale/other-process.cjs', [host, options], { execArgv: ['--expose-gc'] });
  parts.defer(() => void child.kill('SIGKILL'));
  const ended = new AbortController();
  child.once('exit', () => ended.abort());
  return async (
    way: 'bare' | 'first' | 'peers' | 'churn' | 'wide' | 'guarded' | 'values',
    of: object = {},
  ) => {
    child.send({ way, options: of });
    return v.parse(v.tuple([cost]), await once(child, 'message', { signal: ended.signal }))[0];
  };
}
