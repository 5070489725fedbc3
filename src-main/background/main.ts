import { exitCodeOf } from '../base/host/exit-codes';
import { startupErrorText } from '../base/host/startup-error';
import { DisposableStore } from '../base/lifecycle';
import { headlessHost } from '../hosting/headless-host';
import { startHost } from '../hosting/start-host';
import { isNeeded } from './needed';

// The host without a window, which a command starts with the data folder as its argument: see `startAndDial`.

async function main(dataFolder: string): Promise<void> {
  const store = new DisposableStore();
  const end = (code = 0) => {
    if (!store.disposed) void store.dispose().finally(() => process.exit(code));
  };
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.on(signal, () => end());
  try {
    const host = { ...headlessHost(__dirname, false), kind: 'background' } as const;
    const { startEngine, clients, log } = await startHost(dataFolder, host, store);
    const { hasRunningCluster } = await startEngine();
    let isAwaited = true;
    const endIfNotNeeded = () => {
      if (!isNeeded({ clients: clients.value, isAwaited, hasRunningCluster: hasRunningCluster.value })) end();
    };
    store.add(
      clients.onChange(() => {
        if (clients.value.at(-1) === 'successor') log.info('asked to hand over', { clients: clients.value });
        endIfNotNeeded();
      }),
    );
    store.add(hasRunningCluster.onChange(endIfNotNeeded));
    process.stdin.resume().once('close', () => {
      isAwaited = false;
      endIfNotNeeded();
    });
    endIfNotNeeded();
  } catch (error) {
    process.stderr.write(`${startupErrorText(error)}\n`);
    end(exitCodeOf(error));
  }
}

void main(process.argv[2] ?? '');
