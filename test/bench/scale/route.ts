import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { openRoute } from '../../../src-main/routes/open-route';
import { freePorts } from '../../support/ports';
import { answers } from '../../support/routes/echo';
import { startServer } from '../../support/routes/server-process';
import { TestSshd } from '../../support/routes/sshd';
import { StandIns } from '../../support/routes/stand-ins';
import { median, print } from '../measure';
import { KEYS, withFilled } from './filled';
import { listing } from './list';

const ROUNDS = 5;

/** Lists a keyspace through each kind of SSH route. The floor is the same listing through `ssh -L`, with the same server. */
export function route(): Promise<void> {
  return withFilled(KEYS, async ({ cluster, parts }) => {
    const [sshd, home] = [parts.add(await TestSshd.start()), parts.add(new StandIns())];
    sshd.trustIn(home.folder);
    home.configureSsh(['HostName 127.0.0.1', `Port ${sshd.port}`, `IdentityFile ${sshd.keyFile}`]);
    const [port = 0] = await freePorts(1);
    const forward = `127.0.0.1:${port}:127.0.0.1:${cluster.node('n1').clientPort}`;
    parts.add(await startServer(`${home.folder}/ssh`, ['-N', '-L', forward, 'db'], () => answers(port)));

    const through = (settings: Parameters<typeof openRoute>[0]) => {
      const services = { dataFolder: home.folder, log: silentLog, environment: home.environment };
      const opened = parts.add(openRoute(settings, {}, services));
      const credentials = openCredentials({
        tls: null,
        user: null,
        way: { addressOf: ({ address }) => opened.localEnd(address), problem: () => null },
      });
      return parts.add(new EtcdClient({ endpoints: cluster.endpoints, credentials, log: silentLog }));
    };
    const timed = (client: EtcdClient) => ({
      client,
      rounds: new Array<Awaited<ReturnType<typeof listing>>>(),
    });
    const floor = timed(
      parts.add(new EtcdClient({ endpoints: [`http://127.0.0.1:${port}`], log: silentLog })),
    );
    const ours = {
      ssh: timed(through(sshd.route)),
      'system-ssh': timed(through({ kind: 'system-ssh', host: 'db', port: null, user: '' })),
    };
    const all = [floor, ...Object.values(ours)];
    // The first listing signs in, and has etcd read its file into memory.
    for (const { client } of all) await listing(client);
    for (let round = 0; round < ROUNDS; round++)
      for (const { client, rounds } of all) rounds.push(await listing(client));

    for (const [kind, { rounds }] of Object.entries(ours)) {
      const middle = (of: 'ms' | 'p99') => ({
        value: median(rounds.map((round) => round[of])),
        floor: median(floor.rounds.map((round) => round[of])),
        unit: 'ms',
      });
      print({ ...middle('ms'), name: `route.${kind}.${KEYS}` });
      print({ ...middle('p99'), name: `route.${kind}.lag.p99.${KEYS}` });
    }
  });
}
