import type { Translation } from '@shared/language';
import type en from '../en/failures-of-backups';

export default {
  FILE_EXISTS: {
    what: '{path} 已存在，未作改动。',
    next: '请换一个名称。',
  },
  BACKUP_DAMAGED: {
    what: '来自 {endpoint} 的快照不完整，或与其 SHA-256 不符。',
    next: '请重新备份。如果仍然失败，请检查该成员的磁盘和中间的代理。',
  },
  BACKUP_NEEDS_ROOM: {
    what: '备份需要 {neededMiB} MiB，但 {folder} 只剩 {freeMiB} MiB。',
    next: '请释放空间，或选择其他磁盘。',
  },
  BACKUP_GONE: {
    what: '此备份的文件已被移动、删除或替换。',
    next: '请将文件放回原处，或接上它所在的磁盘。',
  },
  CHECKPOINT_EXISTS: {
    what: '检查点“{name}”已存在。',
    next: '请换一个名称，或替换它。',
  },
  CHECKPOINT_NOT_FOUND: {
    what: '此集群没有检查点“{name}”。',
    next: '请从检查点列表中选择。',
  },
} satisfies Translation<typeof en>;
