import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-sources';

export default {
  exportKeys: {
    running: '正在导出到 {name}',
    done: '已将 {count} 个键导出到 {name}。',
    failed: '导出到 {name} 失败，未写入文件。',
    cancelled: '已取消导出到 {name}，未写入文件。',
    cutShort: '导出到 {name} 时被中断，请重新导出。',
    step: { reading: '读取修订版本 {revision} 的键' },
  },
} satisfies Translation<typeof en>;
