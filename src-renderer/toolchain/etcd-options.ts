import type { EtcdInstall } from '@shared/contract/toolchain';
import { computed, type ComputedRef } from 'vue';
import { t } from '../i18n/text';
import { useToolchain } from './toolchain';

/** An etcd that a cluster may use, as an option. */
export interface EtcdOption {
  readonly value: string;
  readonly label: string;
  readonly hint: string;
  readonly disabled: boolean;
}

/** The etcds of this machine, by path. Unusable ones are shown but disabled. */
export function useEtcdOptions(): ComputedRef<readonly EtcdOption[]> {
  const toolchain = useToolchain();
  return computed(() =>
    toolchain.installs.map((install) => ({
      value: install.path,
      label: install.version ?? install.path,
      hint: hintOf(install, toolchain.installs),
      disabled: install.problem !== null,
    })),
  );
}

/** Where an etcd is from. Two that would look the same show their paths instead. */
function hintOf({ path, version, source, problem }: EtcdInstall, all: readonly EtcdInstall[]): string {
  if (problem) return t('local.create.unusable');
  const alike = all.filter((other) => other.version === version && other.source === source);
  return alike.length > 1 ? path : t(`local.create.source.${source}`);
}
