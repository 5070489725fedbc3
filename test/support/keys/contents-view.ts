import type { Locator, Page } from 'playwright-core';

/** What a user sees of a folder's table, and the ways to a folder or a key. */
export class ContentsView {
  constructor(readonly page: Page) {}

  /** Opens a key or a folder by its address, as a link does. */
  async goTo(part: 'key' | 'prefix', path: string): Promise<void> {
    const [place = '', query] = new URL(this.page.url()).hash.split('?');
    const parts = new URLSearchParams(query);
    for (const each of ['key', 'prefix']) parts.delete(each);
    parts.set(part, path);
    await this.page.evaluate((hash) => (location.hash = hash), `${place}?${parts.toString()}`);
    await this.page
      .getByRole('region', { name: `${part === 'key' ? 'Key' : 'Folder'} ${path}`, exact: true })
      .waitFor();
  }

  get table(): Locator {
    return this.page.getByRole('listbox', { name: 'What is in the folder' });
  }

  get field(): Locator {
    return this.page.getByRole('textbox', { name: 'JSON or YAML field' });
  }

  title(column: string): Locator {
    return this.page
      .getByRole('group', { name: 'What is in the folder' })
      .getByRole('button', { name: column })
      .first();
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** The first cells of each drawn row, with a bar between them. */
  async rows(cells: number): Promise<string[]> {
    const rows = await this.table.getByRole('option').allInnerTexts();
    return rows.map((row) => row.split('\n').slice(0, cells).join('|'));
  }

  /** Clicks these buttons, one after the other. */
  async click(...names: readonly string[]): Promise<void> {
    for (const name of names) await this.button(name).last().click();
  }

  /** Chooses by mouse from the menu behind a button. */
  async pick(menu: string | RegExp, name: string): Promise<void> {
    await this.page.getByRole('button', { name: menu, exact: true }).click();
    await this.page.getByRole('menu').getByText(name, { exact: true }).click();
    await this.page.getByRole('menu').waitFor({ state: 'detached' });
  }

  /** Chooses from the menu of the open key. */
  async choose(name: string): Promise<void> {
    await this.button('Actions for this key').click();
    await this.page.getByRole('menuitem', { name }).click();
  }
}
