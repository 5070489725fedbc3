import type { AppInfo } from '@shared/contract/app';
import { Failure } from '../base/failure';
import { folderProblem } from '../base/files/own-folder';
import type { HostCapabilities } from '../base/host/capabilities';
import { LiveValue } from '../base/live';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { checkForUpdates } from '../updates/check-for-updates';

/** What does not change while the engine runs. */
export type EngineInfo = Omit<AppInfo, 'folderProblem'>;

/** Registers the area of what a window asks of its host. */
export function appArea(
  { info, host }: { readonly info: EngineInfo; readonly host: HostCapabilities },
  os: Implementer['app'],
) {
  const stage = new LiveValue<{ cluster: string | null }>({ cluster: null });
  const router = {
    hello: os.hello.handler(() => ({
      ...info,
      now: Date.now(),
      folderProblem: folderProblem(info.dataFolder)?.value ?? null,
    })),
    stage: os.stage.handler(({ signal }) => serveLive(stage, signal)),
    present: os.present.handler(({ input }) => void (stage.value = input)),
    audienceUrl: os.audienceUrl.handler(({ context }) => context.audienceUrl ?? null),
    checkForUpdates: os.checkForUpdates.handler(({ signal }) => checkForUpdates(info.version, signal)),
    pickFile: os.pickFile.handler(async ({ input }) => {
      if (!host.pickFile)
        throw new Failure('UNSUPPORTED_HERE', { action: 'choose-file', platform: host.kind });
      return { path: await host.pickFile(input.title, input.saveAs) };
    }),
  };
  return { router };
}
