import type { Locator, Page } from 'playwright-core';
import { openArea } from './area';
import { until } from '../until';

/** What a user sees of the watch log in a window, using roles and names only. */
export class WatchView {
  constructor(readonly page: Page) {}

  async open(): Promise<void> {
    await openArea(this.page, 'Watch');
  }

  /** Uses the button of an area without watches, or the dialog. */
  async watchEverything(): Promise<void> {
    const first = this.page.getByRole('button', { name: 'Watch everything' });
    const dialog = this.page.getByRole('button', { name: 'New watch…' });
    await first.or(dialog).first().waitFor();
    if (await first.isVisible()) await first.click();
    else {
      await dialog.click();
      await this.submit();
    }
    await this.page
      .getByText(/^Watching from revision/)
      .first()
      .waitFor();
  }

  get #form(): Locator {
    return this.page.getByRole('dialog', { name: 'New watch' });
  }

  /** Types what to watch, and from which revision, into the dialog; omitted fields stay as they are. */
  async type({ prefix, revision }: { prefix?: string; revision?: string }): Promise<void> {
    if (!(await this.#form.isVisible())) await this.page.getByRole('button', { name: 'New watch…' }).click();
    if (prefix !== undefined) {
      await this.#form.getByRole('radio', { name: 'Prefix' }).click();
      await this.#form.getByRole('combobox', { name: 'Prefix to watch' }).fill(prefix);
    }
    if (revision !== undefined) {
      await this.#form.getByRole('radio', { name: 'Revision' }).click();
      await this.#form.getByRole('textbox', { name: 'Revision to start from' }).fill(revision);
    }
  }

  async submit(): Promise<void> {
    await this.#form.getByRole('button', { name: 'Watch', exact: true }).click();
  }

  /** A field of the form, once the message next to it has that text. */
  saying(name: 'Prefix to watch' | 'Revision to start from', text: string): Locator {
    return this.#form.getByRole(name === 'Prefix to watch' ? 'combobox' : 'textbox', {
      name,
      description: text,
    });
  }

  get #rows(): Locator {
    return this.page.getByRole('listbox', { name: /^Changes to / }).getByRole('option');
  }

  /** A row of the log: PUT or DELETE of that key. */
  event(change: 'PUT' | 'DELETE', key: string): Locator {
    return this.#rows.filter({ hasText: change }).filter({ hasText: key }).first();
  }

  value(text: string): Locator {
    return this.#rows.filter({ hasText: text }).first();
  }

  /** Filters the log to changes whose key or value contains the text; '' ends the search. */
  async searchFor(text: string): Promise<void> {
    await this.page.getByRole('textbox', { name: 'Search keys and values' }).fill(text);
  }

  /** How many rows the filtered log shows that it has. */
  async rows(): Promise<number> {
    const said = this.page.getByText(/^\s*[\d,]+ rows?\b/).first();
    return Number((await said.innerText()).replace(/\D/g, ''));
  }

  /** Waits until the filtered log shows that number of rows. */
  async untilRows(count: number): Promise<void> {
    let said = NaN;
    await until(
      () => `${count} rows; it says ${said}`,
      async () => {
        said = await this.rows();
        return said === count;
      },
    );
  }

  /** Fails unless the log sticks to its end. */
  async expectFollowing(): Promise<void> {
    await this.page.getByRole('button', { name: 'Follow', pressed: true }).waitFor();
  }

  /** Rows that report missed changes. */
  missed(): Promise<number> {
    return this.#rows.filter({ hasText: 'Missed revision' }).count();
  }
}
