import { describe, expect, it } from 'vitest';
import { listedEndpoints } from './listed';
import { readPasted } from './pasted';

const two = ['http://10.0.0.1:2379', 'http://10.0.0.2:2379'];

describe('endpoints that stand in a text', () => {
  it.each([
    [
      'the members',
      '8e9e05c52164694d, started, infra1, http://10.0.0.1:2380, http://10.0.0.1:2379, false\n' +
        '91bc3c398fb3c146, unstarted, , http://10.0.0.3:2380, , true\n' +
        'ade526d28b1f92f7, started, infra2, http://10.0.0.2:2380, http://10.0.0.2:2379, false\n',
    ],
    [
      'the members, in a table',
      '+----+---------+------+----------------------+----------------------+------------+\n' +
        '| ID | STATUS  | NAME |      PEER ADDRS      |     CLIENT ADDRS     | IS LEARNER |\n' +
        '+----+---------+------+----------------------+----------------------+------------+\n' +
        '| 8e | started |   n1 | http://10.0.0.1:2380 | http://10.0.0.1:2379 |      false |\n' +
        '| ad | started |   n2 | http://10.0.0.2:2380 | http://10.0.0.2:2379 |      false |\n' +
        '+----+---------+------+----------------------+----------------------+------------+',
    ],
    [
      'their status',
      'http://10.0.0.1:2379, b1df8cd2b26ff413, 3.5.30, 25 kB, true, false, 2, 59, 59, \n' +
        'http://10.0.0.2:2379, ade526d28b1f92f7, 3.5.30, 25 kB, false, false, 2, 59, 59, ',
    ],
    [
      'their status, in a table with drawn lines',
      '┌──────────────────────┬────┐\n│       ENDPOINT       │ ID │\n├──────────────────────┼────┤\n' +
        '│ http://10.0.0.1:2379 │ 8e │\n│ http://10.0.0.2:2379 │ ad │\n└──────────────────────┴────┘',
    ],
    [
      'their health',
      'http://10.0.0.1:2379 is healthy: successfully committed proposal: took = 3.6ms\n' +
        'http://10.0.0.2:2379 is unhealthy: failed to commit proposal: context deadline exceeded',
    ],
    [
      'another tool’s table, below its command and with a member that has not started',
      '$ talosctl etcd members\nNODE      ID   HOSTNAME   PEER URLS              CLIENT URLS\n' +
        '10.0.0.1  8e   a          http://10.0.0.1:2380   http://10.0.0.1:2379\n' +
        '10.0.0.1  9f              http://10.0.0.3:2380\n' +
        '10.0.0.1  ad   b          http://10.0.0.2:2380   http://10.0.0.2:2379',
    ],
    [
      'a table that lost its spaces',
      'ID PEER ADDRS CLIENT\u00a0ADDRS\r8e a:2380, b:2380 http://10.0.0.1:2379, http://10.0.0.2:2379',
    ],
    [
      'the members in JSON',
      JSON.stringify(
        { members: two.map((url) => ({ peerURLs: ['http://a:2380'], clientURLs: [url] })) },
        null,
        1,
      ),
    ],
    ['a list of JSON', '["http://10.0.0.1:2379", "http://10.0.0.2:2379"]'],
    ['the same, on several lines', '[\n  "http://10.0.0.1:2379",\n  "http://10.0.0.2:2379"\n],'],
    ['a list of YAML', "- http://10.0.0.1:2379\n- 'http://10.0.0.2:2379'  # the other one"],
    ['semicolons', 'http://10.0.0.1:2379;http://10.0.0.2:2379;'],
    ['quotation marks of a chat', '“http://10.0.0.1:2379”, “http://10.0.0.2:2379”'],
  ])('are found in %s', (_what, text) => {
    expect(listedEndpoints(text)).toEqual(two);
  });

  it('are taken from the output of a command that names none', () => {
    const text = `$ etcdctl --user ann endpoint health\n${two.map((url) => `${url} is healthy\n`).join('')}`;
    expect(readPasted(text)?.connection).toEqual({ endpoints: two, user: 'ann' });
  });

  it('keep the brackets of IPv6', () => {
    expect(listedEndpoints('["[::1]:2379"]')).toEqual(['[::1]:2379']);
    expect(listedEndpoints('[::1]:2379')).toEqual(['[::1]:2379']);
  });

  it.each([
    '',
    'db1',
    'n1=http://a:2380',
    'http://a:2379/v3',
    'curl http://a:2379',
    'http://u:p@a:2379',
    '#',
  ])('are not made up from %j', (text) => {
    expect(listedEndpoints(text)).toBeNull();
  });
});
