import type { EtcdInstall } from '@shared/contract/toolchain';
import { failureSentence } from '../../i18n/failure-text';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import type { CopiedCell } from '../../lists/copies';
import type { Column } from '../../ui/list/columns';

export const installColumns = ['version', 'use', 'clusters', 'source', 'path'] as const;
export type InstallColumn = (typeof installColumns)[number];

const looks: Readonly<Record<InstallColumn, Omit<Column<string>, 'id' | 'title'>>> = {
  version: { width: 72, names: true },
  use: { width: 108 },
  clusters: { width: 84 },
  source: { width: 96 },
  path: { width: 96, grows: 3 },
};

export function columnsOfInstalls(): readonly Column<InstallColumn>[] {
  return installColumns.map((id) => ({ id, title: t(`toolchain.column.${id}`), sorts: true, ...looks[id] }));
}

/** A cell, as text and as it is copied. `preferred`: the path of the etcd that new clusters get; null for none. */
export function installCell(
  install: EtcdInstall,
  column: InstallColumn,
  preferred: string | null,
): CopiedCell {
  switch (column) {
    case 'version':
      return { text: install.version ?? t('toolchain.unknownVersion'), value: install.version };
    case 'use':
      if (install.problem) return { text: t('toolchain.unusable') };
      if (install.etcdctl === null) return { text: t('toolchain.noEtcdctl') };
      return { text: install.path === preferred ? t('toolchain.preferred') : '' };
    case 'clusters':
      return { text: formatList(install.clusters) };
    case 'source':
      return { text: t(`toolchain.source.${install.source}`) };
    case 'path':
      return { text: install.path };
  }
}

/** What is wrong with an etcd, in a line that names its path once; null when nothing is. */
export function installProblem({ path, problem }: Pick<EtcdInstall, 'path' | 'problem'>): string | null {
  if (!problem) return null;
  const sentence = failureSentence(problem);
  const namesPath = 'path' in problem.data && problem.data.path === path;
  return namesPath ? sentence : t('toolchain.problem', { path, problem: sentence });
}
