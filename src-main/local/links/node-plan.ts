import { basename, join } from 'node:path';
import type { LocalNode } from '../node/node';
import { socketIn } from '../process/listening';
import { type Listening, portIn } from '../process/plan';
import type { NodePlan, PortPlan } from '../relay/protocol';

/** What the relay does for a node that listens there. It leaves out a port at which etcd itself listens. */
export function nodePlan({ name, record, process, logFile }: LocalNode, listening: Listening): NodePlan {
  const planOf = (kind: PortPlan['kind'], port: number): PortPlan[] => {
    const url = listening[kind];
    const socket = socketIn(name, url);
    if (socket !== null) return [{ kind, port, listens: socket }];
    const own = portIn(url) ?? port;
    if (own === port) return [];
    return [{ kind, port, listens: url.startsWith('https:') ? { tlsPort: own } : own }];
  };
  return {
    pid: process?.pid ?? null,
    logFile: join(name, basename(logFile)),
    ports: [...planOf('client', record.clientPort), ...planOf('peer', record.peerPort)],
  };
}
