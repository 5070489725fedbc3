import { parentPort } from 'node:worker_threads';
import { LinkProxy } from './link-proxy';

// The thread that carries the links between nodes, so that a busy engine never looks like a slow network.
if (parentPort) new LinkProxy(parentPort);
