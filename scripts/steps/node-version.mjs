import { StepFailed } from './say.mjs';

/** Refuses a Node outside `^20.19 || >=22.12`. Only these can `require` an ES module, which Vite and Electron's installer need. */
export function checkNode(version = process.versions.node) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if ((major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22) return;
  throw new StepFailed(
    `this is Node ${version}, and Quorate needs Node 20 from 20.19 on, or 22.12 or newer`,
    'install a newer Node (https://nodejs.org), then run the same command again',
  );
}
