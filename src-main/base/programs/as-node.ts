import type { Environment } from './user-environment';

/** The environment in which `process.execPath` runs a script in both hosts. Without it, Electron would start the app again. */
export function runAsNodeEnvironment(): Environment {
  return { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
}
