import type { Implementer } from '../rpc/implementer';

/** The user's SSH hosts, and the host keys that they trust. */
export function routesArea({ dataFolder }: { readonly dataFolder: string }, os: Implementer['routes']) {
  const readConfig = async () => (await import('./ssh/config')).SshConfig.read(process.env);
  const router = {
    sshHosts: os.sshHosts.handler(async () => (await readConfig()).hosts()),
    trustHostKey: os.trustHostKey.handler(async ({ input }) =>
      (await import('./ssh/known-hosts')).trustKey(input, dataFolder),
    ),
  };
  return { router };
}
