import { afterAll, beforeAll, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { nodesIn } from '../../support/app/cluster-record';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { processesWith } from '../../support/app/leaks';
import { firstEtcd } from '../../support/etcd/etcd';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { PatternsView } from '../../support/patterns/view';
import { until } from '../../support/until';
import { openArea } from '../../support/views/area';
import { ClusterView } from '../../support/views/cluster-view';

let home: TestHome;
let app: App;
let view: PatternsView;
beforeAll(async () => {
  home = await TestHome.make();
  app = await launch(home);
  view = new PatternsView(app.page);
  const cluster = new ClusterView(app.page);
  await cluster.createWithOneClick();
  await cluster.untilLed(3);
});
afterAll(() => home.dispose());

const etcdctl = (...args: string[]) =>
  etcdctlAt(
    firstEtcd().folder,
    nodesIn(home).map(({ clientPort }) => `http://127.0.0.1:${clientPort}`),
  )(...args);

it(
  'every playground tells what it saw when etcd’s leader is killed, and so does the story',
  { tags: ['long'] },
  async () => {
    const told = {
      'Service discovery': /consumers got [1-9]\d* answers/,
      'Shared configuration': '3 of 3 apps are watching',
      'Leader election': /was the elected candidate .* kept its lease/,
      'Distributed lock': /held the lock when .* kept its lease/,
    };
    for (const pattern of Object.keys(told)) await view.start(pattern);
    await view.tab('etcd fails');
    await view.click('Kill etcd’s leader');
    for (const [pattern, text] of Object.entries(told)) {
      await view.open(pattern);
      await view.tab('etcd fails');
      await view.reads(text);
    }
    await view.click('Start stopped nodes');
    await openArea(app.page, 'Cluster');
    await view.card('worker-1').waitFor();
    await view.click('Timeline');
    await view.reads(told['Leader election']);
    await view.click('Timeline');
    for (const pattern of Object.keys(told)) {
      await view.open(pattern);
      await view.click('Stop the playground');
    }
  },
);

it(
  'instances that crash, hang or are cut off leave the service, and come back',
  { tags: ['long'] },
  async () => {
    await view.start('Service discovery');
    await view.act('Kill', 'instance-1');
    await view.act('Pause', 'instance-2');
    await view.act('Cut off', 'instance-3');
    await view.reads('No instance is registered');
    await view.reads(/Failed\s*[1-9]/, view.card('consumer-1'));
    for (const way of ['Start instance-1', 'Resume instance-2', 'Reconnect instance-3'])
      await view.click(way);
    await view.reads('3 instances', view.card('consumer-1'));
    await view.click('Stop the playground');
  },
);

it('apps that were away catch up, and a change is tried, rolled out and rolled back', async () => {
  const allSay = (...texts: string[]) =>
    Promise.all(texts.map((text, index) => view.reads(text, view.card(`app-${index + 1}`))));
  await view.start('Shared configuration');
  await view.tab('How it works');
  await view.act('Kill', 'app-1');
  await view.act('Pause', 'app-2');
  await view.act('Cut off', 'app-3');
  await view.setting('greeting').fill('Howdy');
  await view.click('Save 1 change');
  await allSay('out of date', 'out of date', 'out of date');
  for (const way of ['Start app-1', 'Resume app-2', 'Reconnect app-3']) await view.click(way);
  await allSay('Howdy', 'Howdy', 'Howdy');

  await view.setting('greeting').fill('Ahoy');
  await view.click('Try on some apps');
  await app.page.getByRole('menuitem', { name: 'app-1', exact: true }).click();
  await allSay('Ahoy', 'Howdy', 'Howdy');
  await view.click('Roll out to all');
  await allSay('Ahoy', 'Ahoy', 'Ahoy');
  await view.reads('Howdy → Ahoy');
  await view.click(/^Roll back/);
  await app.page.getByRole('dialog').getByRole('button', { name: 'Roll back' }).click();
  await allSay('Howdy', 'Howdy', 'Howdy');
  await view.click('Stop the playground');
});

it('a cut-off leader thinks it leads, and the counter refuses it', { tags: ['long'] }, async () => {
  await view.start('Leader election');
  // A lesson brings back the clients that it needs.
  await view.act('Kill', 'candidate-2');
  await view.act('Kill', 'candidate-3');
  await view.page.getByRole('button', { name: 'Start candidate-3' }).waitFor();
  await view.tab('Two leaders');
  await view.reads('The lesson first brings back candidate-2, candidate-3.');
  await view.click('Cut off the leading candidate');
  await view.reads('Thinks it leads');
  await view.reads('The counter refused');
  await view.click(/^Reconnect/);
  await view.reads('2 are waiting');
  await view.act('Kill', 'candidate-1');
  await view.act('Pause', 'candidate-2');
  await view.reads(/^candidate-3 has led for .* Nobody is waiting/);
  await view.reads('none is lost');
  await view.click('Stop the playground');
});

it('a holder that wakes too late loses an update only without its token', async () => {
  const oversleep = async (lesson: string) => {
    await view.tab(lesson);
    await view.click(/ause the holder$/);
    await view.reads('Thinks it holds the lock');
    await view.reads(/^Holds the lock/, view.clients);
    await view.click(/^Resume/);
  };
  await view.start('Distributed lock');
  await oversleep('A pause');
  await view.reads('1 late write refused');
  await view.reads('none is lost');
  await oversleep('Without tokens');
  await view.reads(/writes: [1-9]\d* lost/);
  await view.act('Kill', 'worker-1');
  await view.act('Cut off', 'worker-2');
  await view.reads(/^worker-3 has held the lock for .* Nobody is waiting/);
  await view.click('Stop the playground');
  await until(
    'no key is left',
    async () => (await etcdctl('get', '--prefix', '--keys-only', 'quorate-playground/')) === '',
  );
});

it('an edit of a named prefix survives another area, and does not overwrite somebody else unasked', async () => {
  const keyboard = new Keyboard(app.page);
  await etcdctl('put', '/shop/limit', '10');
  await view.open('Shared configuration');
  await keyboard.command('Open a prefix as a pattern…');
  await keyboard.fill(app.page.getByRole('combobox', { name: 'Prefix' }), '/shop/');
  await keyboard.press('Enter');
  await view.setting('limit').fill('20');
  await openArea(app.page, 'Leases');
  await etcdctl('put', '/shop/limit', '15');
  await openArea(app.page, 'Patterns');
  await view.setting('limit').press('Enter');
  await view.reads('This attempt saved nothing');
  await view.reads('It is now: 15');
  await view.click('Keep mine');
  // The field has the focus again, so Enter saves.
  await keyboard.press('Enter');
  await view.reads('15 → 20');
  expect(await etcdctl('get', '--print-value-only', '/shop/limit')).toBe('20\n');
});

it('the clients end when the app is killed, even a paused one', { tags: ['long'] }, async () => {
  await view.start('Leader election');
  await view.act('Pause', 'candidate-1');
  await view.reads('was paused');
  const hints = await view.clients
    .locator('[data-hint^="Process"]')
    .evaluateAll((all) => all.map((each) => each.getAttribute('data-hint')));
  const left = () => processesWith('playground.js').filter(({ pid }) => hints.includes(`Process ${pid}`));
  expect(left()).toHaveLength(3);
  await app.kill();
  await until('they have ended', () => left().length === 0);
  // The next start adopts the nodes, and ends them when it closes.
  await new ClusterView((await launch(home)).page).untilLed(3);
});
