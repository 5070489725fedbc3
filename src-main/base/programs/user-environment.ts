export type Environment = Readonly<Record<string, string | undefined>>;

/** Variables that npm and Electron set for the app, which would confuse other programs. */
const ofStart = /^(ELECTRON_.*|NODE_OPTIONS|NODE_CHANNEL_.*|npm_.*|INIT_CWD)$/;

/** The folders of programs that npm puts first on PATH for `npm start`: tools of this app, not the user's. */
const ofNpm = /[\\/]node_modules[\\/](\.bin|npm[\\/].*[\\/]node-gyp-bin)$/;

function withoutNpm(path: string, separator: string): string {
  const folders = path.split(separator);
  const first = folders.findIndex((folder) => !ofNpm.test(folder));
  return first < 0 ? path : folders.slice(first).join(separator);
}

/** The environment for commands that the user types: the app's own (`base`), without what npm and Electron added. */
export function userEnvironment(base: Environment, platform: NodeJS.Platform): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(base)) {
    if (value === undefined || ofStart.test(name)) continue;
    const isPath = name.toUpperCase() === 'PATH' && base['npm_execpath'] !== undefined;
    env[name] = isPath ? withoutNpm(value, platform === 'win32' ? ';' : ':') : value;
  }
  return env;
}
