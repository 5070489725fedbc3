import { isContractProcedure } from '@orpc/contract';
import { contract } from '@shared/contract/contract';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { clientOver, pageSocket, session } from '../../contract/transports';
import { TestHome } from '../../support/app/home';
import { ServedApp } from '../../support/app/served-app';
import { untilNext } from '../../support/drill-screens';
import { button } from '../../support/screens';
import { openArea } from '../../support/views/area';
import { ClusterView } from '../../support/views/cluster-view';

let home: TestHome;
let app: ServedApp;
beforeAll(async () => {
  home = await TestHome.make();
  app = await ServedApp.launch(home.env());
  home.closeAtEnd(app);
});
afterAll(() => home.dispose());

async function clientOf(url: string) {
  const socket = pageSocket(await session(url));
  onTestFinished(() => socket.terminate());
  return clientOver(socket);
}
const audienceUrl = async () => (await (await clientOf(app.server.url)).app.audienceUrl()) ?? '';

function pathsIn(router: object): readonly (readonly string[])[] {
  if (isContractProcedure(router)) return [[]];
  return Object.entries(router).flatMap(([name, part]) =>
    pathsIn(part as object).map((path) => [name, ...path]),
  );
}

it('the engine refuses the audience everything but a look at local clusters', async () => {
  const link = await audienceUrl();
  const client = await clientOf(link);
  const open: string[] = [];
  for (const path of pathsIn(contract)) {
    const call = path.reduce<unknown>(
      (part, name) => Reflect.get(Object(part), name),
      client,
    ) as () => Promise<unknown>;
    const answer = await call().catch((error: unknown) => error);
    if (Reflect.get(Object(answer), 'code') !== 'VIEW_ONLY') open.push(path.join('.'));
  }
  expect(open.join(' ')).toBe(
    'app.hello app.stage local.watch members.watch timeline.open timeline.rows timeline.picture timeline.story drills.dictionary drills.watch',
  );
  const refused = { code: 'VIEW_ONLY' };
  await expect(client.timeline.open({ kind: 'recording', id: 'any' })).rejects.toMatchObject(refused);
  await expect(client.members.watch({ connection: { kind: 'remote', id: 'any' } })).rejects.toMatchObject(
    refused,
  );
  expect((await fetch(link.replace('/?', '/ticket?'))).status).toBe(401);
});

it('the audience is not told that nothing is presented before the engine has answered', async () => {
  const audience = await app.page.context().newPage();
  await audience.routeWebSocket(/rpc/, () => undefined);
  await audience.goto(await audienceUrl());
  await audience.getByText('Loading the presentation…').waitFor();
  expect(await audience.getByText('Waiting for the presenter').count()).toBe(0);
});

it('the audience sees what is presented, also in the presenter’s own browser', async () => {
  const { page } = app;
  const audience = await page.context().newPage();
  await audience.goto(await audienceUrl());
  await audience.getByText('Waiting for the presenter').waitFor();
  await page.reload();
  const view = new ClusterView(page);
  await view.createWithOneClick();
  const { leader } = await view.untilLed(3);
  await button(page, 'Present').click();
  await button(page, 'Kill leader').click();
  await audience.getByRole('heading', { name: `took over from ${leader}` }).waitFor();
  expect(await audience.getByRole('button').count()).toBe(0);
  await button(page, 'End presentation').click();
  await audience.getByText('Waiting for the presenter').waitFor();
});

it(
  'the audience follows a drill back to an earlier step, and forward again',
  { tags: ['long'] },
  async () => {
    const { page } = app;
    const audience = await page.context().newPage();
    await audience.goto(await audienceUrl());
    await openArea(page, 'Drills');
    await button(page, 'Present step by step').click();
    await untilNext(page, 'Kill the leader');
    await button(page, 'Next: Kill the leader').click();
    const seesStep = (name: RegExp) => audience.getByRole('heading', { name }).waitFor();
    await seesStep(/^2\/\d Kill the leader/);
    await button(page, 'Previous step').click();
    await seesStep(/^1\/\d .*An earlier step/);
    await button(page, 'Forward').click();
    await seesStep(/^2\/\d Kill the leader/);
  },
);
