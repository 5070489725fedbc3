import { resolve } from 'node:path';
import { button, type Screen, seen } from './screens';
import { ClientsView, type ConnectedProgram } from './views/clients-view';

let view: ClientsView;
let programs: readonly ConnectedProgram[] = [];

/** The Clients view of a running cluster of three, to which no program has connected yet. */
export const clientScreens: readonly Screen[] = [
  {
    name: 'clients-empty',
    show: ({ page }) => (view = new ClientsView(page)).open(),
  },
  {
    name: 'clients',
    show: async ({ page }) => {
      const shop = view.node(resolve('test/support/clients/shop.cjs'));
      programs = [shop, view.etcdctl('watch', '--prefix', '/orders/'), view.etcdctl('lock', '/locks/report')];
      await view.row(shop).click();
      await page.getByRole('region', { name: 'Findings' }).getByRole('listitem').nth(1).waitFor();
    },
  },
  {
    name: 'clients-filter',
    show: async ({ page }) => {
      await button(page, 'Filter').click();
      await seen(page, 'Kinds of calls');
    },
  },
  {
    name: 'clients-slow',
    show: async ({ page }) => {
      await page.keyboard.press('Escape');
      await button(page, 'Slow down…').click();
      await page.getByRole('spinbutton', { name: 'Delay' }).waitFor();
    },
  },
  {
    name: 'clients-ended',
    show: async ({ page, etcdctl }) => {
      await button(page, 'Slow down').click();
      await seen(page, 'slowed 500 ms');
      for (const program of programs) await program.dispose();
      await view.table.getByText('disconnected').nth(1).waitFor();
      // The screens that follow have keys of their own.
      await etcdctl('del', '--prefix', '/');
    },
  },
];
