import { describe, expect, test } from 'vitest';
import { forTest } from '../../support/for-test';
import { freePorts } from '../../support/ports';
import { startRouteProxy } from '../../support/routes/proxy-servers';
import { never, routeSetup } from '../../support/routes/test-route';

describe.each(['socks5', 'http-proxy'] as const)('%s', (kind) => {
  test('it carries a connection, and tells a dead address from a dead proxy', async () => {
    const proxy = await forTest(startRouteProxy(kind));
    const { route, echo, failure, hops } = (await routeSetup()).open(proxy.route);
    const large = 'x'.repeat(3_000_000);
    expect((await echo(large)) === large).toBe(true);
    const dead = { host: '127.0.0.1', port: (await freePorts(1))[0] ?? 0 };
    expect(await failure(dead)).toMatchObject({ code: 'ROUTE_TARGET_UNREACHABLE' });
    expect(route.problem(dead)?.code).toBe('ROUTE_TARGET_UNREACHABLE');
    expect(await route.hops(dead, never)).toMatchObject([{ kind, failure: null }]);
    await expect(route.exec('true', { signal: never })).rejects.toMatchObject({ code: 'ROUTE_NEEDS_SSH' });
    await proxy.dispose();
    expect(await hops()).toMatchObject([{ failure: { code: 'ROUTE_UNREACHABLE' } }]);
  });

  test('it signs in, and does not come back with a refused password', async () => {
    const proxy = await forTest(startRouteProxy(kind, { user: 'ann', password: 'right' }));
    const { open } = await routeSetup();
    expect(await open(proxy.route, proxy.secrets).echo()).toBe('hello');
    expect(await open({ ...proxy.route, user: '' }).failure()).toMatchObject({
      code: 'PROXY_SIGN_IN_REQUIRED',
    });
    expect(await open(proxy.route).failure()).toMatchObject({ code: 'ROUTE_PASSWORD_MISSING' });
    const wrong = open(
      proxy.route,
      Object.fromEntries(Object.keys(proxy.secrets).map((name) => [name, 'wrong'])),
    );
    expect(await wrong.failure()).toMatchObject({ code: 'ROUTE_PASSWORD_REFUSED' });
    await proxy.dispose();
    expect(await wrong.failure()).toMatchObject({ code: 'ROUTE_PASSWORD_REFUSED' });
  });

  test('a server that is no proxy is named as such', async () => {
    const { open, echo } = await routeSetup();
    const port = 'port' in echo.address ? echo.address.port : 0;
    expect(await open({ kind, host: '127.0.0.1', port, user: '' }).failure()).toMatchObject({
      code: 'ROUTE_HANDSHAKE_FAILED',
    });
  });
});
