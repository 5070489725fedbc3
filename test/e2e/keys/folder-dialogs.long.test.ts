import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type App, launch } from '../../support/app/app';
import { TestHome } from '../../support/app/home';
import { Keyboard } from '../../support/app/keyboard';
import { firstEtcd } from '../../support/etcd/etcd';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { ClusterView } from '../../support/views/cluster-view';
import { KeysView } from '../../support/views/keys-view';

const TABLET = 'tablets/100/Tablet';
/** Field 5 is not in the schema. */
const tablet = (host: string) => `\x0a\x07\x0a\x05zone1\x12\x04${host}\x2a\x08commerce`;

describe('by keyboard, a user', () => {
  let home: TestHome;
  let app: App;
  let keys: KeysView;
  let keyboard: Keyboard;
  let etcdctl: ReturnType<typeof etcdctlAt>;

  beforeAll(async () => {
    home = await TestHome.make();
    app = await launch(home);
    const cluster = new ClusterView(app.page);
    await cluster.createWithOneClick();
    await cluster.untilLed(3);
    etcdctl = etcdctlAt(firstEtcd().folder, await cluster.endpoints());
    const stored = { [TABLET]: tablet('db-0'), 'router/rule': 'Host(`a`)', 'router/tls': 'true' };
    for (const pair of Object.entries(stored)) await etcdctl('put', ...pair);
    [keys, keyboard] = [new KeysView(app.page), new Keyboard(app.page)];
    await keys.open();
    await keys.expandAll();
  }, 60_000);
  afterAll(() => home.dispose());

  const dialog = () => app.page.getByRole('dialog', { name: /^(Protobuf schemas|Edit folder as YAML)$/ });
  const press = (name: string) => keyboard.activate(dialog().getByRole('button', { name, exact: true }));
  const closed = () => dialog().waitFor({ state: 'detached' });

  async function addFile(name: string, source: string): Promise<void> {
    const [chooser] = await Promise.all([app.page.waitForEvent('filechooser'), press('Add files…')]);
    await chooser.setFiles({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(`syntax = "proto3"; package topo; ${source}`),
    });
  }
  async function replaceText(text: string): Promise<void> {
    await keyboard.press('Control+a');
    await app.page.keyboard.insertText(text);
  }

  it('binds a schema, edits the open key as JSON, and removes the binding', async () => {
    await keys.show(TABLET);
    await keyboard.command('Protobuf schemas…');
    await press('Bind');
    await dialog().getByText('Add the files of the schema first.').waitFor();
    await addFile(
      'tablet.proto',
      'import "alias.proto"; message Tablet { Alias alias = 1; string host = 2; }',
    );
    await dialog().getByText('imports files that are missing: alias.proto').waitFor();
    await addFile('alias.proto', 'message Alias { string cell = 1; }');
    await keyboard.fill(dialog().getByRole('combobox', { name: 'Message type' }), 'tab');
    await app.page.getByRole('option', { name: 'topo.Tablet' }).waitFor();
    await keyboard.press('ArrowDown', 'Enter');
    await keyboard.fill(dialog().getByRole('textbox', { name: 'Keys end with' }), '/Tablet');
    await keyboard.press('Enter');
    await dialog().getByRole('listitem').getByText('topo.Tablet').waitFor();
    await keyboard.press('Escape');

    await keys.value.getByText('"host"').waitFor();
    await keyboard.tabTo(keys.value.and(app.page.locator(':not([aria-readonly="true"])')));
    await replaceText((await keys.value.innerText()).replace('db-0', 'db-1'));
    await keyboard.press('Control+s');
    await keys.saved();
    expect(await etcdctl('get', TABLET, '--print-value-only')).toBe(`${tablet('db-1')}\n`);

    await keyboard.command('Protobuf schemas…');
    await press('Remove the binding of tablets/100/*/Tablet');
    await dialog().getByText('no bindings yet').waitFor();
    await keyboard.press('Escape');
    await keys.value.filter({ hasNotText: '"host"' }).waitFor();
  });

  it('edits a folder as YAML, loses nothing by Escape, and reviews again after a conflict', async () => {
    await keys.row('router/, folder, 2 keys').click();
    await keyboard.command('Edit the folder as YAML…');
    const editor = dialog().getByRole('textbox', { name: 'Keys as YAML' });
    await keyboard.tabTo(editor);
    await replaceText('rule: Host(`b`)\nentryPoints: [web, 08]');
    await keyboard.press('Escape');
    await closed();
    for (const name of ['1 unsaved edit', 'router/ Folder as YAML'])
      await keyboard.activate(app.page.getByRole('button', { name }));
    await editor.getByText('entryPoints').waitFor();
    await keyboard.press('Control+s');
    await dialog().getByText('2 to create, 1 to change, 1 to delete').waitFor();

    await etcdctl('put', 'router/rule', 'theirs');
    await etcdctl('put', 'router/service', 'app');
    await keyboard.press('Control+s');
    await dialog().getByText('This attempt saved nothing').waitFor();
    await dialog().getByText('theirs').waitFor();
    await press('Save');
    await closed();
    expect(await etcdctl('get', 'router/', '--prefix')).toBe(
      'router/entryPoints/0\nweb\nrouter/entryPoints/1\n08\nrouter/rule\nHost(`b`)\nrouter/service\napp\n',
    );
  });
});
