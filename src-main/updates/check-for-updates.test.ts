import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { checkForUpdates } from './check-for-updates';

const url = 'https://example.com/quorate/releases/latest';
const release = (tag: string, page = url) => JSON.stringify({ tag_name: tag, html_url: page, assets: [] });

/** Checks `version` against a server that gives this answer. */
async function check(version: string, body: string, status = 200) {
  const server = createServer((_, response) => response.writeHead(status).end(body));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return checkForUpdates(version, undefined, `http://127.0.0.1:${port}/releases/latest`);
}

it.each([
  ['0.9.0', 'v0.10.0', '0.10.0'],
  ['1.0.0-rc.1', '1.0.0', '1.0.0'],
])('tells %s of the release %s, with its page', async (own, tag, version) => {
  expect(await check(own, release(tag))).toEqual({ kind: 'newer', version, url });
});

it.each(['v1.2.0', 'v1.1.9'])('finds 1.2.0 up to date when the latest release is %s', async (tag) => {
  expect(await check('1.2.0', release(tag))).toEqual({ kind: 'upToDate' });
});

it.each(['<html>Sign in to the network</html>', release('nightly'), release('v2.0.0', 'file:///release')])(
  'takes no release from the answer %s',
  async (body) => expect(await check('1.0.0', body)).toEqual({ kind: 'unreadable' }),
);

it('says when nothing was released yet', async () => {
  expect(await check('1.0.0', '', 404)).toEqual({ kind: 'noRelease' });
});

it('fails with the status of a server that refuses', async () => {
  await expect(check('1.0.0', '', 403)).rejects.toMatchObject({
    code: 'DOWNLOAD_FAILED',
    data: { reason: { kind: 'status', status: '403 Forbidden' } },
  });
});

it('says when the build has no address', async () => {
  expect(await checkForUpdates('1.0.0', undefined, '')).toEqual({ kind: 'noAddress' });
});
