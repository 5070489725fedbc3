import { expect, it } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { Keyboard } from '../support/app/keyboard';
import { forTest } from '../support/for-test';
import { PatternsView } from '../support/patterns/view';
import { ClusterView } from '../support/views/cluster-view';
import { KeysView } from '../support/views/keys-view';
import { TerminalView } from '../support/views/terminal-view';

it.each([
  ['Password', /^ETCDCTL_PASSWORD=\w{32}$/m],
  ['Mutual TLS', /^ETCDCTL_KEY=.*client\.key'?$/m],
])(
  'a cluster with the security “%s” has its terminal, keys, workload, story and playgrounds',
  async (security, copied) => {
    const { page } = await launch(await forTest(TestHome.make()));
    const view = new ClusterView(page);
    await page.getByRole('button', { name: 'Customise…' }).click();
    await page.getByRole('radio', { name: security }).click();
    await page.getByRole('button', { name: 'Create', exact: true }).click();
    const before = await view.untilLed(3);

    const workload = page.getByRole('region', { name: 'Workload' });
    await workload.getByRole('button', { name: 'Start workload…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
    await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();
    await page.getByRole('button', { name: 'Kill leader' }).click();
    await view.untilLedAfter(before);
    await view.story.getByText('killed').waitFor();
    await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();
    const keyboard = new Keyboard(page);
    await keyboard.command('Stop workload');
    await workload.getByText(/^[1-9][\d,]* operations acknowledged in /).waitFor();

    await keyboard.command('Connect your program…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('ETCD_ENDPOINTS=').waitFor();
    if (security === 'Password') {
      await dialog.getByRole('switch', { name: 'Include the password' }).click();
      await dialog.getByText(/^ETCDCTL_PASSWORD=/).waitFor();
    }
    await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
    await page.getByText('Copied').first().waitFor();
    await page.keyboard.press('Escape');
    await keyboard.command('New cluster…');
    await page.getByText('Advanced').click();
    const field = page.getByLabel('Extra flags');
    await field.press('ControlOrMeta+V');
    expect(await field.inputValue()).toMatch(copied);
    await field.clear();
    await page.keyboard.press('Escape');

    const terminal = new TerminalView(page);
    await terminal.openPanel();
    await terminal.type('etcdctl put /typed here');
    const keys = new KeysView(page);
    await keys.open();
    await keys.expandAll();
    await keys.row('/typed').waitFor();

    await new PatternsView(page).start('Shared configuration');
  },
  180_000,
);
