import { KV } from '../gen/kv_pb';

/** The calls of etcd's KV service. */
export const kvCalls = KV.method;
