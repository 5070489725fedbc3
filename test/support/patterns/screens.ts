import { Keyboard } from '../app/keyboard';
import type { Screen, Stage } from '../screens';
import { openArea } from '../views/area';
import { PatternsView } from './view';

const screen = (name: string, show: (view: PatternsView, stage: Stage) => Promise<void>): Screen => ({
  name,
  show: (stage) => show(new PatternsView(stage.page), stage),
});

/** The four patterns on the first cluster, each in trouble. Leaves no playground. */
export const patternScreens: readonly Screen[] = [
  screen('patterns', async (view, { page, etcdctl }) => {
    await view.click(/^Connection/);
    await page.getByRole('menu').getByText('demo-1').click();
    await etcdctl('put', '/shop/config/greeting', 'Welcome');
    await etcdctl(
      'put',
      '/microservices/cart/1',
      '{"name":"cart","version":"v2","endpoints":["grpc://10.0.0.7:9000"]}',
    );
    await openArea(page, 'Patterns');
    await view.reads('Kratos');
  }),
  screen('playground-discovery', async (view) => {
    await view.start('Service discovery');
    await view.tab('A crash');
    await view.click('Kill an instance');
    await view.reads('was killed');
  }),
  screen('pattern-program', async (view) => {
    await view.click('Show code');
    await view.reads('package main');
  }),
  screen('playground-config', async (view, { page }) => {
    await new Keyboard(page).press('Escape');
    await view.click('Stop the playground');
    await view.start('Shared configuration');
    await view.act('Cut off', 'app-3');
    await view.setting('greeting').fill('Good morning');
    await view.click('Save 1 change');
    await view.reads('out of date');
    await view.setting('max-connections').fill('5000');
    await view.click('Save 1 change');
    await view.reads('the schema does not allow it');
  }),
  screen('config-compare', async (view, { page }) => {
    await view.click('Compare…');
    await page.getByRole('combobox', { name: 'Prefix' }).fill('/shop/config/');
    await view.click('Compare');
    await view.reads('Welcome');
  }),
  screen('playground-lock', async (view) => {
    await view.click('Cancel');
    await view.click('Stop the playground');
    await view.start('Distributed lock');
    await view.tab('A pause');
    await view.click('Pause the holder');
    await view.reads('Thinks it holds the lock');
  }),
  screen('playground-ring', async (view, { page }) => {
    await openArea(page, 'Cluster');
    await view.card('worker-1').waitFor();
  }),
  screen('pattern-found', async (view, { page }) => {
    await openArea(page, 'Patterns');
    await view.click('Stop the playground');
    await view.click(/^\/microservices/);
    await view.reads('grpc://10.0.0.7:9000');
  }),
];
