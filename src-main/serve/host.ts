import { join } from 'node:path';
import { version } from '../../package.json';
import type { HostCapabilities } from '../base/host/capabilities';

/** What plain Node can do for the engine. `folder` is that of the built program. */
export function headlessHost(folder: string, terminal: boolean): HostCapabilities {
  const threads = join(folder, '..', 'preload');
  return {
    kind: 'serve',
    version,
    openFolder: null,
    pickFile: null,
    threads,
    terminal,
    secrets: null,
  };
}
