import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Invocation } from '../frame/action';
import type { ServeFlags } from '../serve/serve';
import { sandboxSwitches } from '../system/chromium.mjs';
import { displayProblem } from '../system/display.mjs';
import { electronPlace } from '../system/electron.mjs';
import { texts } from '../texts/index';
import { runWindow, type WindowEnd } from './window';

const say = texts.open;

/** Opens the window and waits until it is closed. Serves to a browser when no window can open, and says why. */
export async function open(invocation: Invocation<ServeFlags>): Promise<number> {
  const end = await tryWindow(invocation);
  if ('code' in end) return end.code;
  invocation.output.note(say.instead(end.notOpened));
  const { serve } = await import('../serve/serve');
  return serve({ ...invocation, options: { ...invocation.options, open: true } });
}

async function tryWindow(invocation: Invocation): Promise<WindowEnd> {
  const display = await displayProblem();
  if (display !== null) return { notOpened: say.display[display] };
  const root = join(__dirname, '..', '..');
  const place = electronPlace(root);
  // A package runs this command in its own Electron, which knows the app.
  const isPackage = 'electron' in process.versions;
  const executable = isPackage ? process.execPath : place.executable;
  if (!existsSync(executable)) return { notOpened: place.isOverride ? say.notInOverride : say.noElectron };
  const switches = sandboxSwitches();
  if (switches.length > 0) invocation.output.note(say.asRoot);
  const end = await runWindow(executable, isPackage ? switches : [...switches, root], invocation);
  // Systems that deny user namespaces to ordinary programs (Ubuntu since 23.10) need Chromium's helper.
  const helper = join(dirname(executable), 'chrome-sandbox');
  return 'notOpened' in end && end.said?.includes('SUID sandbox') ? { notOpened: say.sandbox(helper) } : end;
}
