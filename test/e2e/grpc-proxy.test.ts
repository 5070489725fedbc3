import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { cleanEnv } from '../support/etcd/clean-env';
import { etcdFolders, startCluster } from '../support/etcd/etcd';
import { freePorts } from '../support/ports';
import { ConnectionView } from '../support/views/connection-view';

const [{ folder } = { folder: '' }] = etcdFolders();

it('a connection through etcd’s gRPC proxy says so, does not crown the proxy, and names the leader by its ID', async () => {
  const home = await TestHome.make();
  onTestFinished(() => home.dispose());
  const [{ page }, cluster] = await Promise.all([launch(home), startCluster({ folder, size: 1 })]);
  onTestFinished(() => cluster.dispose());
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  const flags = [`--endpoints=${cluster.endpoints.join()}`, `--listen-addr=${address}`];
  const proxy = spawn(join(folder, 'etcd'), ['grpc-proxy', 'start', ...flags], {
    env: cleanEnv(),
    stdio: 'ignore',
  });
  const ended = once(proxy, 'exit');
  onTestFinished(async () => {
    proxy.kill('SIGKILL');
    await ended;
  });

  const connections = new ConnectionView(page);
  await connections.openNew();
  await connections.type({ Name: 'proxied', Endpoints: address });
  await connections.saveAndConnect();
  const main = page.getByRole('main');
  await main.getByText('This connection goes through etcd’s gRPC proxy').waitFor();
  await connections.member(address, 'proxy').waitFor();
  expect(
    await main
      .getByText(/ leads \(term/)
      .first()
      .innerText(),
  ).toMatch(/^[\da-f]+ leads/);
});
