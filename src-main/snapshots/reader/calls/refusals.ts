import { ANSWER_MIB } from '../../../etcd/limits';
import { CallRefused } from '../../../etcd/server/grpc-server';

/** etcd's own errors, word for word. */
const REFUSALS = {
  noKey: ['INVALID_ARGUMENT', 'etcdserver: key is not provided'],
  compacted: ['OUT_OF_RANGE', 'etcdserver: mvcc: required revision has been compacted'],
  future: ['OUT_OF_RANGE', 'etcdserver: mvcc: required revision is a future revision'],
  write: ['PERMISSION_DENIED', 'etcdserver: permission denied'],
  authOff: ['FAILED_PRECONDITION', 'etcdserver: authentication is not enabled'],
} as const;

export function refusal(kind: keyof typeof REFUSALS): CallRefused {
  const [code, text] = REFUSALS[kind];
  return new CallRefused(code, text);
}

/** Refuses an answer that the client would refuse, in the client's words, before it takes the memory. */
export function refuseTooLarge(bytes: number): void {
  const max = ANSWER_MIB * 2 ** 20;
  if (bytes > max)
    throw new CallRefused('RESOURCE_EXHAUSTED', `Received message larger than max (${bytes} vs ${max})`);
}
