import { join } from 'node:path';
import { isProgram, onPath } from './programs.mjs';

const NAMES = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'microsoft-edge-stable',
  'msedge',
  'brave-browser',
];

const MAC = ['Google Chrome', 'Chromium', 'Microsoft Edge', 'Brave Browser'];
const WINDOWS = ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];

/**
 * The system's Chromium, under any of its names, or null.
 * @returns {string | null}
 */
export function chromium(env = process.env) {
  const installed = {
    darwin: MAC.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
    win32: [env.ProgramFiles, env['ProgramFiles(x86)'], env.LOCALAPPDATA].flatMap((folder) =>
      folder ? WINDOWS.map((path) => join(folder, path)) : [],
    ),
  };
  const known = process.platform in installed ? installed[process.platform] : [];
  return known.find(isProgram) ?? onPath(NAMES, env);
}

/**
 * The switches that Chromium and Electron need: their sandbox does not work as root.
 * @returns {string[]}
 */
export function sandboxSwitches() {
  return process.platform === 'linux' && process.getuid?.() === 0 ? ['--no-sandbox'] : [];
}
