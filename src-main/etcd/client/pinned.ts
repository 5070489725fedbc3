import {
  create,
  type DescMessage,
  type DescMethodUnary,
  isMessage,
  type MessageInitShape,
} from '@bufbuild/protobuf';
import { RangeRequestSchema, RangeResponseSchema } from '../gen/kv_pb';
import type { EtcdClient } from './client';
import { admit } from './grpc-connection';

/**
 * A read-only view of a client, in which the cluster seems to have stopped at `revision`. A Range that names no revision reads at
 * that one, and its decoded answer has it in the header. A write fails with READ_ONLY. Everything else is the client's own.
 */
export function pinnedTo(client: EtcdClient, revision: bigint): EtcdClient {
  function pin<I extends DescMessage>(method: DescMethodUnary<I>, request: MessageInitShape<I>) {
    const message = create(method.input, request);
    admit(() => true, method, message);
    const isOfNow = isMessage(message, RangeRequestSchema) && message.revision === 0n;
    return isOfNow ? { ...request, revision } : request;
  }
  function stopped<Answer>(answer: Answer): Answer {
    if (isMessage(answer, RangeResponseSchema) && answer.header) answer.header.revision = revision;
    return answer;
  }
  const own: Pick<EtcdClient, 'pinnedRevision' | 'call' | 'callAt'> = {
    pinnedRevision: revision,
    call: async (method, request, options) =>
      stopped(await client.call(method, pin(method, request), options)),
    callAt: async (endpoint, method, request, options) =>
      stopped(await client.callAt(endpoint, method, pin(method, request), options)),
  };
  return new Proxy(client, {
    get(_, name) {
      const member: unknown = Reflect.get(Object.hasOwn(own, name) ? own : client, name);
      // The client's methods use its private fields.
      return typeof member === 'function' ? (member.bind(client) as unknown) : member;
    },
  });
}
