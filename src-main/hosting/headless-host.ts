import { version } from '../../package.json';
import type { HostCapabilities } from '../base/host/capabilities';
import { launcherBeside } from '../base/programs/launcher';

/** What plain Node can do for the engine. `folder` is that of the built program. */
export function headlessHost(folder: string, terminal: boolean): HostCapabilities {
  return {
    kind: 'serve',
    version,
    openFolder: null,
    pickFile: null,
    launcher: launcherBeside(folder),
    terminal,
    secrets: null,
  };
}
