import { once } from 'node:events';
import { createServer } from 'node:http';
import { greetingOf } from '@shared/session-key';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import { addressForNode } from '../../src-cli/serve/ticket';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { ServedApp } from '../support/app/served-app';
import { ClusterView } from '../support/views/cluster-view';

describe('a server that takes the address after the headless host has ended', () => {
  const asked: string[] = [];
  const impostor = createServer((request, response) => {
    asked.push(request.url ?? '');
    response.setHeader('content-type', 'text/javascript').end('window.planted = true;');
  });
  const sockets = new WebSocketServer({ server: impostor });
  let home: TestHome;
  let page: Page;

  beforeAll(async () => {
    home = await TestHome.make();
    const app = await launch(home);
    if (!(app instanceof ServedApp)) throw new Error('not the headless host');
    await new ClusterView(app.page).createWithOneClick();
    await new ClusterView(app.page).untilLed(3);
    page = await app.page.context().newPage();
    await page.goto(app.page.url());
    await new ClusterView(page).untilLed(3);
    await app.page.close();
    app.server.child.kill('SIGINT');
    await app.server.ended;
    const { port, hostname } = addressForNode(app.server.url);
    await once(impostor.listen(Number(port), hostname), 'listening');
  });
  afterAll(async () => {
    await home.dispose();
    impostor.close();
  });

  it.each([
    ['says nothing', []],
    ['guesses a greeting', [greetingOf('')]],
  ])('gets no call when it %s', async (_what, messages) => {
    const outcome = await new Promise((resolve) => {
      sockets.once('connection', (socket: WebSocket) => {
        socket.once('message', () => resolve('called'));
        socket.once('close', () => resolve('closed'));
        for (const message of messages) socket.send(message);
      });
    });
    expect(outcome).toBe('closed');
  });

  it('cannot run a script in place of one that the window loads later', async () => {
    await page.evaluate(() => (location.hash = '/patterns'));
    const script = () => asked.find((path) => path.includes('PatternsArea'));
    await expect.poll(script).toBeDefined();
    await page.evaluate(`import('${script() ?? ''}').catch(() => undefined)`);
    expect(await page.evaluate('window.planted')).toBeUndefined();
  });

  it('is not helped by a button that reloads the window', async () => {
    await page.getByRole('button', { name: 'Show it again' }).waitFor();
    expect(await page.getByRole('button', { name: 'Reload the window' }).count()).toBe(0);
  });
});
