import type { RouteSettings } from '@shared/contract/routes';
import { silentLog } from '../../../src-main/base/log';
import type { Environment } from '../../../src-main/base/programs/user-environment';
import type { RouteSecrets } from '../../../src-main/routes/carrier/route';
import { openRoute } from '../../../src-main/routes/open-route';
import { forTest, kept } from '../for-test';
import { echoed, startEcho } from './echo';
import { StandIns } from './stand-ins';

export const never = new AbortController().signal;

/** A home folder, which is also the data folder, and an echo to reach. All of it ends with the test. */
export async function routeSetup() {
  const home = kept(new StandIns());
  const echo = await forTest(startEcho());
  const open = (
    settings: Exclude<RouteSettings, { kind: 'direct' }>,
    secrets: RouteSecrets = {},
    more: Environment = {},
  ) => {
    const environment = { ...home.environment, ...more };
    const route = kept(
      openRoute(settings, secrets, { dataFolder: home.folder, log: silentLog, environment }),
    );
    return {
      route,
      /** What comes back through the local end. */
      echo: async (text?: string) => echoed(await route.localEnd(echo.address), text),
      /** Why the route does not reach `target`; null if it does. */
      failure: (target = echo.address) =>
        route.dial(target, never).then(
          (stream) => {
            stream.destroy();
            return null;
          },
          (error: unknown) => error,
        ),
      hops: () => route.hops(echo.address, never),
    };
  };
  return { home, echo, open };
}
