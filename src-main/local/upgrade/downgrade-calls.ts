import { compareMinors, minorName } from '@shared/etcd/versions';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { Failure } from '../../base/failure';
import { cancelDowngrade, enableDowngrade, validateDowngrade } from '../../etcd/calls/cluster';
import { status } from '../../etcd/calls/maintenance';
import type { EtcdChannel } from '../../etcd/client/channel';

type Did = (command: EtcdctlCommand) => void;

/** The target of the downgrade that is enabled; null for none. Since etcd 3.6. */
async function enabledTarget(channel: EtcdChannel): Promise<string | null> {
  const { downgradeInfo } = await status(channel);
  return downgradeInfo?.enabled ? downgradeInfo.targetVersion : null;
}

/**
 * Validates and enables a downgrade to the minor version of `version`, unless that is done. `beforeEnabling` is called once etcd has
 * agreed. Fails as calls do.
 */
export async function beginDowngrade(
  channel: EtcdChannel,
  version: string,
  { did, beforeEnabling }: { readonly did: Did; readonly beforeEnabling: () => Promise<void> },
): Promise<void> {
  const [target, minor] = [await enabledTarget(channel), minorName(version)];
  if (target !== null && compareMinors(target, version) === 0) return beforeEnabling();
  await validateDowngrade(channel, minor);
  did({ words: ['downgrade', 'validate'], args: [minor] });
  await beforeEnabling();
  await enableDowngrade(channel, minor);
  did({ words: ['downgrade', 'enable'], args: [minor] });
}

/** Cancels a downgrade if one is enabled. etcd answers OK even when that failed, so this asks again. Throws DOWNGRADE_ENABLED. */
export async function abandonDowngrade(channel: EtcdChannel, did: Did): Promise<void> {
  if ((await enabledTarget(channel)) === null) return;
  await cancelDowngrade(channel);
  const target = await enabledTarget(channel);
  if (target !== null) throw new Failure('DOWNGRADE_ENABLED', { target });
  did({ words: ['downgrade', 'cancel'] });
}
