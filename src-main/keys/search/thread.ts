import { parentPort } from 'node:worker_threads';
import { type Batch, sift } from './sift';

parentPort?.on('message', (batch: Batch) => parentPort?.postMessage(sift(batch)));
