import type { Page } from 'playwright-core';

const MAX_CHARACTERS = 4000;
/** A frozen page never answers. Milliseconds. */
const MAX_WAIT_MS = 2000;

/** The first window of each app, with the text that it showed when it was last read. */
const screens = new Map<Page, string>();

/** Adds a window to those that `readScreens` reads. */
export function watchScreen(page: Page): void {
  screens.set(page, '');
}

/** The text of each window, in one line. A window that has closed keeps its last text. */
export async function readScreens(): Promise<string[]> {
  for (const page of screens.keys()) {
    if (page.isClosed()) continue;
    const text = await page.innerText('body', { timeout: MAX_WAIT_MS }).catch(() => '(no answer)');
    screens.set(page, text.replaceAll(/\s*\n\s*/g, ' | ').slice(0, MAX_CHARACTERS));
  }
  return [...screens.values()].filter((text) => text !== '');
}

/** Forgets the windows that have closed. */
export function forgetClosedScreens(): void {
  for (const page of screens.keys()) if (page.isClosed()) screens.delete(page);
}
