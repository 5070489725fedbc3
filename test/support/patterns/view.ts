import type { Locator, Page } from 'playwright-core';
import { Keyboard } from '../app/keyboard';

/** A lease must run out first, on a machine that may be busy. */
const PATIENT = { timeout: 60_000 };

/** The area of the patterns, as a user works with it. */
export class PatternsView {
  constructor(readonly page: Page) {}

  async click(name: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).first().click();
  }

  async tab(name: string): Promise<void> {
    await this.page.getByRole('tab', { name }).click();
  }

  async reads(text: string | RegExp, within: Page | Locator = this.page): Promise<void> {
    await within.getByText(text).first().waitFor(PATIENT);
  }

  open(pattern: string): Promise<void> {
    return new Keyboard(this.page).command(`${pattern} playground`);
  }

  /** Starts a playground, and waits until all its clients have reached etcd. */
  async start(pattern: string): Promise<void> {
    await this.open(pattern);
    await this.click('Start the playground');
    await this.clients.waitFor();
    await this.clients.filter({ hasNotText: 'Connecting' }).waitFor(PATIENT);
  }

  get clients(): Locator {
    return this.page.getByRole('list', { name: 'Clients' });
  }

  card(client: string): Locator {
    return this.clients.getByRole('listitem', { name: client });
  }

  /** Chooses an action from a client's menu. */
  async act(action: string, client: string): Promise<void> {
    await this.click(`Actions for ${client}`);
    await this.page.getByRole('menuitem', { name: `${action} ${client}` }).click();
  }

  setting(name: string): Locator {
    return this.page.getByRole('list', { name: 'Settings' }).getByRole('textbox', { name });
  }
}
