import { programEnvironment } from '../../src-main/base/programs/program-environment';
import type { EngineClient } from '../../src-main/control/client';

/** This process's environment, set up for a local cluster: see `programEnvironment`. */
export async function environmentOf(
  engine: EngineClient,
  cluster: string,
  folder: string,
): Promise<Record<string, string>> {
  const [{ variables, etcdctl }, { password }] = await Promise.all([
    engine.etcdctl.environment({ connection: { kind: 'local', cluster } }),
    engine.local.password({ cluster }),
  ]);
  const env = { ...variables, ...(password !== null && { ETCDCTL_PASSWORD: password }) };
  return programEnvironment({ env, etcdctl }, folder, process.env);
}
