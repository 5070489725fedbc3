import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-backups';

export default {
  backUp: {
    running: '正在备份 {name}',
    done: '已将 {name} 备份到 {path}。',
    failed: '{name} 备份失败，未写入文件。',
    cancelled: '已取消备份 {name}，未写入文件。',
    cutShort: '{name} 的备份被中断，请重新备份。',
    step: {
      saving: '从 {endpoint} 保存快照',
      savingUnconfirmed: '从 {endpoint} 保存快照，可能缺少最新的写入',
      verified: 'SHA-256 校验通过',
      deleted: '已删除较早的定时备份 {path}',
      notDeleted: '无法删除较早的定时备份 {path}',
    },
  },
} satisfies Translation<typeof en>;
