import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-usage';

export default {
  scanUsage: {
    running: '正在扫描空间占用',
    done: '已扫描 {count} 个键',
    failed: '扫描失败',
    cancelled: '扫描已取消',
    cutShort: '扫描被中断',
    step: {
      changes: '读取最近的变更',
      keys: '读取键和值',
      versions: '对历史版本抽样',
    },
  },
} satisfies Translation<typeof en>;
