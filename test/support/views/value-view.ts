import type { Locator, Page } from 'playwright-core';
import { Keyboard } from '../app/keyboard';
import { until } from '../until';

/** The value of a key. Once it is open, it is used by the keyboard alone. */
export class ValueView {
  readonly keyboard: Keyboard;
  readonly editor: Locator;

  constructor(readonly page: Page) {
    this.keyboard = new Keyboard(page);
    this.editor = page.getByRole('textbox', { name: /^Value of / });
  }

  /** Opens a key from the tree, whose rows may still be moving. */
  async open(key: string): Promise<void> {
    const search = this.page.getByRole('textbox', { name: 'Search all keys' });
    await search.fill(key);
    await this.page.getByRole('treeitem', { name: key, exact: true }).dispatchEvent('click');
    await this.page.getByRole('textbox', { name: `Value of ${key}`, exact: true }).waitFor();
  }

  /** Waits until the pane of the key has that text. */
  async says(text: string | RegExp): Promise<void> {
    await this.page.getByRole('region', { name: /^Key / }).filter({ hasText: text }).waitFor();
  }

  async press(name: string): Promise<void> {
    await this.reach(this.page.getByRole('button', { name, exact: true }).last());
    await this.keyboard.press('Enter');
  }

  /** Tabs to an element by the short way. */
  async reach(target: Locator): Promise<void> {
    const isBefore = await target.evaluate(
      (element) =>
        document.activeElement?.compareDocumentPosition(element) === Node.DOCUMENT_POSITION_PRECEDING,
    );
    await this.keyboard.tabTo(target, isBefore ? 'Shift+Tab' : 'Tab');
  }

  /** Replaces a part of a short text, as soon as it can be edited. */
  async replace(part: string, by: string): Promise<void> {
    await until('the value can be edited', async () => !(await this.editor.getAttribute('aria-readonly')));
    await this.reach(this.editor);
    const lines = await this.editor.locator('.cm-line').allTextContents();
    await this.keyboard.press('Control+a');
    await this.page.keyboard.insertText(lines.join('\n').replace(part, by));
    await this.says('Unsaved');
  }
}
