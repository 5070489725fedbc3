import type { FailureValue } from '@shared/contract/base/failures';
import { expect, it } from 'vitest';
import type { EndpointHealth } from '../etcd/client/upstream';
import { memberFor } from './member-choice';

const answers = (endpoint: string): EndpointHealth => ({ endpoint, state: 'answers', failure: null });
const fails = (endpoint: string, failure: FailureValue): EndpointHealth => ({
  endpoint,
  state: 'fails',
  failure,
});
const hangs = (endpoint: string) =>
  fails(endpoint, { code: 'DEADLINE_EXCEEDED', data: { endpoint, afterMs: 1 } });
const isDown = (endpoint: string) =>
  fails(endpoint, { code: 'ENDPOINT_UNREACHABLE', data: { endpoint, reason: { kind: 'lost' } } });

const choices = (...health: EndpointHealth[]) => [0, 1, 2, 3].map((client) => memberFor(client, health));

it('each client has its own member, and takes the next one that answers while its own does not', () => {
  expect(choices(answers('a'), answers('b'), answers('c'))).toEqual(['a', 'b', 'c', 'a']);
  expect(choices(isDown('a'), answers('b'), answers('c'))).toEqual(['b', 'b', 'c', 'b']);
  expect(choices(isDown('a'), hangs('b'), hangs('c'))).toEqual(['b', 'b', 'c', 'b']);
  expect(choices(isDown('a'), hangs('b'), answers('c'))).toEqual(['c', 'c', 'c', 'c']);
});
