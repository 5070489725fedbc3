import { parentPort } from 'node:worker_threads';
import { launcherBeside } from '../base/programs/launcher';
import { launchLookupsWith } from '../etcd/client/dials/lookups';
import { serveLoad } from './load';

// The thread of a workload, so that it neither holds up the engine nor waits for it.
launchLookupsWith(launcherBeside(__dirname));
if (parentPort) serveLoad(parentPort);
