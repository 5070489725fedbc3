import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-snapshots';

export default {
  openSnapshot: {
    running: '正在打开 {name}',
    done: '已打开 {name}。',
    failed: '无法打开 {name}。',
    cancelled: '已取消打开 {name}。',
    cutShort: '打开 {name} 时被中断。',
    step: { reading: '读取并校验 {name}' },
  },
  cloneToLocal: {
    running: '正在克隆到 {name}',
    done: '已克隆到 {name}。',
    failed: '无法克隆到 {name}。',
    cancelled: '已取消克隆到 {name}。',
    cutShort: '克隆到 {name} 时被中断。如果它已出现在集群列表中，请删除后重新克隆。',
    step: { saving: '保存快照', restoring: '用 etcd {version} 还原快照' },
  },
} satisfies Translation<typeof en>;
