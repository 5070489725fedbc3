import type { Translation } from '@shared/language';
import type * as en from './en-snapshot';

export const snapshot = {
  description: '将集群的快照保存到文件并校验',
  action: '要执行的操作',
  file: '要写入的文件；只有你能读取',
  force: '文件已存在时覆盖',
  examples: `示例：
  quorate snapshot save backup.db
  quorate snapshot save -c production "prod-$(date +%F).db"

SHA-256 校验通过后，文件才会使用指定的名称。`,
  exists: (path) => `“${path}”已存在。`,
  existsNext: '请换一个名称，或加上 --force 覆盖。',
  noPipe: '快照必须先校验再交付，因此只能写入文件。',
  noPipeNext: '请指定文件，例如“quorate snapshot save backup.db”。',
  noFolder: (path) => `文件夹“${path}”不存在。`,
  noFolderNext: '请先创建，或选择其他位置。',
  namespace: (prefix) => `快照包含集群的所有键，而不只是 ${prefix} 中的键。`,
  unconfirmed: '此快照未经多数派确认，可能缺少最新的写入。',
  saved: (name, path, size) => `已将 ${name} 的快照保存到 ${path}（${size}），SHA-256 校验通过。`,
  cancelled: '备份已取消，未写入文件。',
} satisfies Translation<typeof en.snapshot>;
