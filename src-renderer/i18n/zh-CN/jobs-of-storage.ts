import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-storage';

export default {
  compact: {
    running: '正在压缩到修订版本 {revision}',
    done: '已丢弃修订版本 {revision} 之前的历史。整理碎片后数据库才会变小。',
    failed: '压缩到修订版本 {revision} 失败。',
    cancelled: '已停止等待。如果压缩已经开始，etcd 会继续完成。',
    cutShort: '压缩被中断。如果已经开始，etcd 会继续完成。',
    step: { compacting: '等待 etcd 丢弃历史' },
  },
  defragment: {
    running: '正在整理碎片',
    done: '已整理 {count} 个成员的碎片，共释放 {releasedBytes}。',
    failed: '碎片整理已停止。',
    cancelled: '碎片整理已取消。已开始的成员会自行完成。',
    cutShort: '碎片整理被中断。已开始的成员会自行完成。',
    step: {
      checking: '检查集群健康状况和 Leader',
      follower: '整理 Follower {member} 的碎片',
      leader: '整理 Leader {member} 的碎片',
      catchingUp: '等待 {member} 追上进度',
      released: '{member} 从 {beforeBytes} 变为 {afterBytes}',
    },
  },
  compareHashes: {
    running: '正在比较各成员的数据',
    done: '已读取 {count} 个成员的哈希。',
    failed: '无法比较各成员的数据。',
    cancelled: '比较已取消。',
    cutShort: '比较被中断。',
    step: { hashing: '计算 {member} 的数据哈希' },
  },
} satisfies Translation<typeof en>;
