import { parentPort } from 'node:worker_threads';
import { runTask } from './decoding/tasks';

// Formats say no by throwing, and a stack would cost more than the try.
Error.stackTraceLimit = 0;

parentPort?.on('message', (task: Parameters<typeof runTask>) => parentPort?.postMessage(runTask(...task)));
