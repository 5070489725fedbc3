import { existsSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openPackagedWindow } from '../../scripts/steps/packaged-window.mjs';
import { installPackages } from '../../scripts/steps/system.mjs';
import { TestHome } from '../support/app/home';
import '../support/app/own-display';
import { putAll } from '../support/etcd/put-all';
import { forTest } from '../support/for-test';
import { PatternsView } from '../support/patterns/view';
import { ClusterView } from '../support/views/cluster-view';
import { KeysView } from '../support/views/keys-view';
import { TerminalView } from '../support/views/terminal-view';
import { ValueView } from '../support/views/value-view';
import { buildPackage, journey, output, scratchFolder, up, withoutDisplay } from './installed';

const COMMAND = '/usr/bin/quorate';
const APP = '/opt/Quorate/quorate-desktop';

const folder = await scratchFolder();
let deb: string;

beforeAll(async () => {
  if (existsSync(COMMAND))
    throw new Error('This test would replace the installed Quorate. Remove that first.');
  deb = await buildPackage('deb', folder);
  expect(await installPackages([deb])).toBeNull();
  return async () => {
    await output('dpkg', ['--purge', 'quorate']);
    expect([COMMAND, '/opt/Quorate'].filter(existsSync)).toEqual([]);
  };
});

it('the .deb has a menu entry with its icon, the licences and an AppArmor profile', () => {
  const text = (file: string) => readFileSync(file, 'utf8');
  const entry = text('/usr/share/applications/quorate.desktop');
  expect(entry).toContain(`Exec=${APP}`);
  const icon = /^Icon=(.*)$/m.exec(entry)?.[1];
  expect(existsSync(`/usr/share/icons/hicolor/256x256/apps/${icon}.png`)).toBe(true);
  for (const name of ['LICENSE', 'THIRD-PARTY-NOTICES', 'quorate.schema.json'])
    expect(text(`/opt/Quorate/resources/${name}`)).toBe(text(name));
  expect(existsSync('/opt/Quorate/LICENSES.chromium.html')).toBe(true);
  expect(text('/opt/Quorate/resources/apparmor-profile')).toMatch(new RegExp(`"${APP}".*\\s+userns,`));
  expect(text('/var/lib/dpkg/info/quorate.postinst')).toContain('apparmor_parser --replace');
});

it('its fuses are set', async () => {
  const fuses = await output(process.execPath, [
    'packaging/node_modules/@electron/fuses/dist/bin.js',
    ...['read', '--app', APP],
  ]);
  for (const name of ['RunAsNode', 'CookieEncryption', 'AsarIntegrityValidation', 'OnlyLoadAppFromAsar'])
    expect(fuses).toMatch(new RegExp(`${name}\\S* is \\S*Enabled`));
  for (const name of ['NodeOptionsEnvironmentVariable', 'InspectArguments', 'FileProtocolExtraPrivileges'])
    expect(fuses).toMatch(new RegExp(`${name}\\S* is \\S*Disabled`));
});

it('its command and its window make the journey', async () => {
  const home = await forTest(TestHome.make());
  expect(await journey(home.env(), COMMAND, APP)).toMatch(/shows n\d as down[^]*the key survived/);
});

it('its command runs a drill without a display', async () => {
  const home = await forTest(TestHome.make());
  const report = await output(COMMAND, ['drill', 'kill-leader'], { env: withoutDisplay(home.env()) });
  expect(report).toContain('Every promise held');
});

it('a cluster keeps running while the package is installed again', async () => {
  const home = await forTest(TestHome.make());
  const env = withoutDisplay(home.env());
  const etcdctl = await up(COMMAND, env);
  home.closeAtEnd({ close: () => output(COMMAND, ['down'], { env }) });
  await output('dpkg', ['--install', deb]);
  await output(COMMAND, ['kill', 'leader'], { env });
  expect(await etcdctl('put', 'greeting', 'hello')).toBe('OK\n');
});

describe('in its window', () => {
  let home: TestHome;
  let page: Page;

  beforeAll(async () => {
    home = await TestHome.make();
    const app = await openPackagedWindow(APP, { ...home.env(), SHELL: '/bin/bash' });
    home.closeAtEnd(app);
    ({ page } = app);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await new ClusterView(page).createWithOneClick();
    await new ClusterView(page).untilLed(3);
  });
  afterAll(() => home.dispose());

  it('a workload runs, and the leader is replaced when it is killed', async () => {
    const view = new ClusterView(page);
    const before = await view.untilLed(3);
    const workload = page.getByRole('region', { name: 'Workload' });
    await workload.getByRole('button', { name: 'Start workload…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
    await workload.getByText(/^[1-9]\d* operations?\/s$/).waitFor();
    await view.killAnyLeader();
    expect((await view.untilLedAfter(before)).leader).not.toBe(before.leader);
    await view.act('Start', before.leader);
    await view.untilLed(3);
    await workload.getByRole('button', { name: 'Stop' }).click();
    await workload.getByText(/^[1-9][\d,]* operations acknowledged in /).waitFor();
  });

  it('a compressed value is decoded', async () => {
    const [endpoint = ''] = await new ClusterView(page).endpoints();
    await putAll(endpoint, [['/settings.yaml.gz', gzipSync('colour: teal\n')]]);
    await new KeysView(page).open();
    const value = new ValueView(page);
    await value.open('/settings.yaml.gz');
    await expect.poll(() => value.editor.innerText()).toContain('colour: teal');
  });

  it('a playground elects one of its clients', async () => {
    const view = new PatternsView(page);
    await view.start('Leader election');
    await view.reads('2 are waiting');
    expect(await view.clients.getByRole('listitem').count()).toBeGreaterThanOrEqual(3);
    await view.click('Stop the playground');
  });

  it('the terminal has etcdctl and the command, and starts other Electron apps as apps', async () => {
    const terminal = new TerminalView(page);
    await terminal.openPanel();
    await terminal.readAloud();
    await terminal.type('etcdctl put greeting hello && etcdctl get greeting --print-value-only | tr a-z A-Z');
    await terminal.shows('HELLO');
    await terminal.type('quorate status | tr a-z A-Z');
    await terminal.shows('FOLLOWER');
    await terminal.type('echo "as node: ${ELECTRON_RUN_AS_NODE-no}"');
    await terminal.shows(/as\snode:\sno/);
  });
});
