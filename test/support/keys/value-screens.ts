import { button, type Screen } from '../screens';
import { ValueView } from '../views/value-view';

const CONFIG = '/myapp/config.toml';

/** Values in their formats. They need the sample keyspaces, with the keys shown. */
export const valueScreens: readonly Screen[] = [
  {
    name: 'value-secret',
    show: ({ page }) => new ValueView(page).open('/registry/secrets/default/db-login'),
  },
  { name: 'value-revealed', show: ({ page }) => button(page, 'Show secrets').click() },
  {
    name: 'value-nested',
    show: ({ page }) => new ValueView(page).open('/encoded/base64-of-protobuf'),
  },
  {
    name: 'value-confirm',
    show: async ({ page }) => {
      const view = new ValueView(page);
      await view.open('/registry/namespaces/default');
      await view.replace('Active', 'Terminating');
      await button(page, 'Save').click();
      await page.getByRole('dialog').getByText('Terminating').waitFor();
    },
  },
  {
    name: 'value-merge',
    show: async ({ page, etcdctl }) => {
      const view = new ValueView(page);
      for (const name of ['Cancel', 'Discard']) await button(page, name).click();
      await etcdctl('put', CONFIG, '[server]\nport = 8080\n');
      await view.open(CONFIG);
      await view.replace('8080', '8443');
      await etcdctl('put', CONFIG, '[server]\nport = 9090\n');
      for (const name of ['Save', 'Merge…']) await button(page, name).click();
      await page.getByRole('radio', { name: 'Theirs' }).click();
    },
  },
  {
    name: 'value-kubernetes',
    show: async ({ page }) => {
      await button(page, 'Merge').click();
      await new ValueView(page).open('/registry/pods/default/web-0');
    },
  },
];
