import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { nodesIn } from '../../support/app/cluster-record';
import { TestHome } from '../../support/app/home';
import { openArea } from '../../support/views/area';
import { ClusterView } from '../../support/views/cluster-view';

describe('the timeline in the dock', () => {
  let home: TestHome;
  let app: App;
  let view: ClusterView;

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    view = new ClusterView(app.page);
    await view.createWithOneClick();
    await view.untilLed(3);
  });
  afterAll(() => home.dispose());

  it('tells an election as it happens, and finds the event at a time of the picture', async () => {
    const { page } = app;
    await page.keyboard.press('Control+K');
    await page.keyboard.type('Raft timeline');
    await page.getByRole('option', { name: 'Show the Raft timeline' }).click();
    await page.getByRole('radio', { name: 'Events' }).click();
    const events = page.getByRole('listbox', { name: /^Raft timeline of / });
    await events
      .getByText(/^becomes the leader in term/)
      .first()
      .waitFor();
    const { leader } = await view.untilLed(3);
    await view.act('Kill', leader);
    await events.getByText(/^becomes the leader in term [3-9]$/).waitFor();

    const picture = page.getByRole('slider', { name: 'What each node was over time' });
    await picture.focus();
    await page.keyboard.press('Home');
    // The left end is the start of the cluster.
    await picture.click({ position: { x: 42, y: 12 } });
    await events.getByText('starts').first().waitFor();
    await page.keyboard.press('End');
    await events.getByText(/^becomes the leader in term [3-9]$/).waitFor();
    expect(await page.getByRole('button', { name: 'Now', exact: true }).getAttribute('aria-pressed')).toBe(
      'true',
    );
  });

  it('tells the kill as a story, whose sentences lead to their log lines', async () => {
    const { page } = app;
    await page.getByRole('radio', { name: 'Story' }).click();
    const story = page.getByRole('region', { name: 'Story' });
    await story.getByText(/\(leader, term \d+\) was killed at /).waitFor();
    await story.getByRole('listitem').filter({ hasText: 'got 2 of 3 votes' }).getByRole('button').click();
    await page.getByRole('option', { selected: true }).filter({ hasText: 'becomes the leader' }).waitFor();
    await page.getByText(/^[0-9a-f]+ became leader at term \d+$/).waitFor();
    await page.getByRole('radio', { name: 'Log lines' }).click();
    const line = page.getByRole('listbox', { name: /^Log lines/ }).getByRole('option', { selected: true });
    await line.filter({ hasText: /term \d/ }).waitFor();
  });

  it('is saved as a recording, which says that it is not live and steps both ways', async () => {
    const { page } = app;
    await page.getByRole('radio', { name: 'Story' }).click();
    const sentences = page.getByRole('region', { name: 'Story' }).getByRole('listitem');
    const live = await sentences.allInnerTexts();
    await page.getByRole('button', { name: 'Save recording' }).click();
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await openArea(page, 'Replay');
    await page.getByText('Recording, not live').waitFor();
    await sentences.first().getByRole('button').click();
    expect(await sentences.allInnerTexts()).toEqual(live);
    const nodes = page.getByRole('list', { name: 'The nodes at this time' });
    await nodes.getByText(/^Leader/).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Previous event' }).click();
    await nodes.getByText('Down').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Next event' }).click();
    await nodes.getByText('Down').waitFor();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await nodes.getByText(/^Leader/).waitFor();
  });

  it('is made again from the log files alone; other files are refused with a reason', async () => {
    const { page } = app;
    const picker = page.locator('input[type=file]');
    await picker.setInputFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('hello') });
    await page.getByText('These files have no line of etcd’s log.').waitFor();
    await picker.setInputFiles(
      nodesIn(home).map(({ log }) => ({
        name: 'etcd.log',
        mimeType: 'text/plain',
        buffer: readFileSync(log),
      })),
    );
    await page.getByText('From logs, not live').waitFor();
    await page.getByRole('heading', { name: /^n\d took over from n\d$/ }).waitFor();
    expect(await page.getByRole('region', { name: 'Story' }).innerText()).not.toContain('killed');
    const buffer = gzipSync(readFileSync('src-main/timeline/files/samples/3.4-quorum/n2.log'));
    await picker.setInputFiles({ name: 'n2.log.1.gz', mimeType: 'application/gzip', buffer });
    await page.getByRole('heading', { name: 'The cluster has no quorum' }).waitFor();
    await page.getByText('n2 had no leader when its log ended.').waitFor();
  });
});
