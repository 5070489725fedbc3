import { parentPort } from 'node:worker_threads';
import { type Batch, matchBatch } from './match-batch';

parentPort?.on('message', (batch: Batch) => parentPort?.postMessage(matchBatch(batch)));
