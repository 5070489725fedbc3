import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { ConnectionView } from '../support/views/connection-view';

let home: TestHome;
let app: App;
let view: ConnectionView;

beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  view = new ConnectionView(app.page);
  await view.openNew();
  await view.type({ Name: 'taken', Endpoints: '127.0.0.1:1' });
  await view.saveAndConnect();
});
afterAll(() => home.dispose());

const focused = (control: Locator) => control.and(app.page.locator(':focus')).waitFor();

it('a dialog takes no typing while it sends, can be left, and gives the focus to the field that was refused', async () => {
  const { keyboard } = app.page;
  await view.openNew();
  await view.type({ Name: 'taken', Endpoints: '127.0.0.1:2', User: 'alice', Password: 'secret' });
  process.kill(app.pid, 'SIGSTOP');
  try {
    await view.field('User').press('Enter');
    await view.dialog.locator('[aria-busy=true]').waitFor();
    await keyboard.type('lost');
    expect(await view.field('User').inputValue()).toBe('alice');
    expect(await view.field('Endpoints').isEditable()).toBe(false);
    expect(await view.dialog.getByRole('button', { name: 'Cancel' }).isEnabled()).toBe(true);
    await focused(view.dialog);
  } finally {
    process.kill(app.pid, 'SIGCONT');
  }
  await focused(view.field('Name'));
  expect(await view.field('Name').getAttribute('aria-invalid')).toBe('true');
});
