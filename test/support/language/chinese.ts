import type { Page } from 'playwright-core';
import { hasEnglish } from '../../../scripts/translations/english';
import { texts as english } from '../../../src-renderer/i18n/en/index';
import { texts as chinese } from '../../../src-renderer/i18n/zh-CN/index';
import { type Language, leavesOf } from '../../../src-shared/language';
import { until } from '../until';

/** Changes the system's language, as the page sees it. The window follows, with whatever is open in it. */
async function setSystemLanguage(page: Page, language: Language): Promise<void> {
  await page.evaluate((tag) => {
    Object.defineProperty(navigator, 'languages', { value: [tag], configurable: true });
    window.dispatchEvent(new Event('languagechange'));
  }, language);
  await page.locator(`html[lang="${language}"]`).waitFor({ state: 'attached' });
  await page.evaluate(
    () => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))),
  );
}

/** Screens are reached by their English names, so a walk switches to Chinese at each, and back. */
export async function inChinese<T>(page: Page, look: () => Promise<T>): Promise<T> {
  await setSystemLanguage(page, 'zh-CN');
  try {
    return await look();
  } finally {
    await setSystemLanguage(page, 'en');
  }
}

/** What is wrong with the present screen in Chinese. A text that is cut off in English too is meant to be. */
export async function flawsInChinese(page: Page): Promise<string[]> {
  await page.evaluate(readPage, true);
  return inChinese(page, async () => {
    let flaws: string[] = [];
    const isFlawless = async () => {
      const { said, clipped } = await page.evaluate(readPage, false);
      flaws = [
        ...said.filter(isEnglish).map((text) => `English: ${text}`),
        ...clipped.map((text) => `clipped: ${text}`),
      ];
      return flaws.length === 0;
    };
    // Some texts come from the engine.
    await until('the screen is in Chinese', isFlawless, { deadlineMs: SETTLED_MS }).catch(() => undefined);
    return flaws;
  });
}

const SETTLED_MS = 3000;

const keptInChinese = new Set(leavesOf(chinese).map(([, text]) => text));
/** The window's own English texts. A single word in lower case may as well be a user's name for something. */
const englishTexts = new Set(
  leavesOf(english)
    .map(([, text]) => String(text))
    .filter((text) => /^[A-Z][a-z]|[a-z] [a-z]/.test(text)),
);

function isEnglish(text: string): boolean {
  return hasEnglish(text) || (englishTexts.has(text) && !keptInChinese.has(text));
}

/** Runs in the page: its texts and labels, and those texts that do not fit. With `remember`, the latter are excused from then on. */
function readPage(remember: boolean): { said: string[]; clipped: string[] } {
  // Logs, commands and users' data stay as they are, and so does what was announced before the switch.
  const isKept = (element: Element) =>
    element.closest(
      '.cm-content, .xterm, [translate="no"], [data-swipe-direction], :is([aria-live], [role="status"]):is(.sr-only, [data-hidden])',
    ) !== null || getComputedStyle(element).fontFamily.includes('monospace');
  const isCut = (node: Node, parent: Element) => {
    const range = document.createRange();
    range.selectNode(node);
    const text = range.getBoundingClientRect();
    for (let box: Element | null = parent; box; box = box.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(box);
      const room = box.getBoundingClientRect();
      if (/auto|scroll/.test(overflowX + overflowY) || box.matches('.sr-only')) return false;
      // A small card leaves out whole figures that have no room, in any language.
      if (box.matches('.briefs') && text.top >= room.bottom - 6) return false;
      // A line of Chinese is a little higher than its box.
      const sticksOut =
        text.right > room.right + 1 || text.left < room.left - 1 || text.bottom > room.bottom + 6;
      if (sticksOut && (overflowX !== 'visible' || box.matches('button'))) return true;
      if (position === 'fixed') return false;
    }
    return false;
  };

  const page = window as Window & { excused?: WeakSet<Element> };
  if (remember) page.excused = new WeakSet();
  const [said, clipped] = [new Set<string>(), new Set<string>()];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: parent, textContent } = walker.currentNode;
    const text = textContent?.trim() ?? '';
    if (text === '' || !parent?.checkVisibility({ visibilityProperty: true })) continue;
    if (!isKept(parent)) said.add(text);
    if (!isCut(walker.currentNode, parent)) continue;
    if (remember) page.excused?.add(parent);
    else if (/\p{Script=Han}/u.test(text) && !page.excused?.has(parent)) clipped.add(text);
  }
  for (const name of ['aria-label', 'aria-description', 'placeholder', 'title'])
    for (const element of document.querySelectorAll(`[${name}]`)) {
      // The name of a row has its data in it.
      const isRow = element.matches('[role="option"], [role="treeitem"], [role="row"]');
      if (!isRow && element.checkVisibility() && !isKept(element)) said.add(element.getAttribute(name) ?? '');
    }
  return { said: [...said], clipped: [...clipped] };
}
