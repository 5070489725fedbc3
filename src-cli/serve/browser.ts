import { spawn } from 'node:child_process';
import { homedir } from 'node:os';
import type { Invocation } from '../frame/action';
import { chromium, sandboxSwitches } from '../system/chromium.mjs';
import { displayProblem } from '../system/display.mjs';
import { onPath } from '../system/programs.mjs';
import { texts } from '../texts/index';
import { addressForBrowser } from './ticket';

interface Browser {
  readonly program: string;
  readonly args: (url: string) => readonly string[];
}

/** Opens the host's address in a browser, and leaves that running: it belongs to the user. */
export async function openBrowser(address: string, { output, parts }: Invocation): Promise<void> {
  const browser = (await displayProblem()) === null ? findBrowser() : null;
  // A browser from Snap reads neither the temporary folder nor hidden ones.
  const url = browser && (await addressForBrowser(address, homedir(), parts));
  if (browser === null || url === null) {
    output.note(texts.serve.noBrowser);
    return;
  }
  const args = browser.args(url);
  output.note(texts.serve[args.includes('--no-sandbox') ? 'openingAsRoot' : 'opening'](browser.program));
  spawn(browser.program, args, { stdio: 'ignore', detached: true })
    .once('error', () => output.note(texts.serve.noBrowser))
    .unref();
}

/** A Chromium, which gives the page a window of its own, or else what the system opens URLs with. */
function findBrowser(): Browser | null {
  const own = chromium();
  if (own) return { program: own, args: (url) => [...sandboxSwitches(), '--no-first-run', `--app=${url}`] };
  if (process.platform === 'darwin') return { program: 'open', args: (url) => [url] };
  if (process.platform === 'win32')
    return { program: 'rundll32', args: (url) => ['url.dll,FileProtocolHandler', url] };
  const opener = onPath(['xdg-open']);
  return opener ? { program: opener, args: (url) => [url] } : null;
}
