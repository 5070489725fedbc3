import * as v from 'valibot';
import { live, procedure } from './base/procedures';
import { failureValue } from './base/failures';

const appInfo = v.object({
  /** Which host runs the engine. The background host serves only commands. */
  host: v.picklist(['desktop', 'serve', 'background']),
  version: v.string(),
  /** Node's name of the system: linux, darwin, win32. */
  platform: v.string(),
  dataFolder: v.string(),
  /** DATA_FOLDER_GONE when the data folder was removed or replaced, else null. */
  folderProblem: v.nullable(failureValue),
  /** Whether the host can show a folder in the system's file manager. */
  canOpenFolders: v.boolean(),
  /** Whether the host can let the user choose a file. */
  canPickFiles: v.boolean(),
  /** Whether the host offers a terminal; the headless host does so only when started with that option. */
  terminal: v.boolean(),
  /** New at each start of the engine; a window that sees it change starts over. */
  engine: v.string(),
});
export type AppInfo = v.InferOutput<typeof appInfo>;

/** `now` is the engine's time of day, in milliseconds since 1970. */
export const hello = v.object({ ...appInfo.entries, now: v.number() });

const updateCheck = v.variant('kind', [
  /** `url` is the release's web page. */
  v.object({ kind: v.literal('newer'), version: v.string(), url: v.string() }),
  v.object({ kind: v.picklist(['upToDate', 'noRelease', 'noAddress', 'unreadable']) }),
]);
export type UpdateCheck = v.InferOutput<typeof updateCheck>;

const stage = v.object({ cluster: v.nullable(v.string()) });

export const app = {
  /** Identifies the engine and its host. Also the heartbeat of the transport. */
  hello: procedure.output(hello),
  /** The local cluster that a window presents, which the audience's windows show, too. */
  stage: live(v.object({}), stage),
  present: procedure.input(stage).output(v.void()),
  /** The view-only URL for an audience; null when the host serves no browsers. */
  audienceUrl: procedure.output(v.nullable(v.string())),
  /** Asks the address that was set at build time for the latest release. DOWNLOAD_FAILED. */
  checkForUpdates: procedure.output(updateCheck),
  /**
   * Lets the user choose a file on the engine's machine; null when they cancel. With `saveAs`, they choose where to save
   * a file, and that name is suggested. UNSUPPORTED_HERE.
   */
  pickFile: procedure
    .input(v.object({ title: v.string(), saveAs: v.optional(v.string()) }))
    .output(v.object({ path: v.nullable(v.string()) })),
};
