import type { Translation } from '@shared/language';
import type en from '../en/failures-of-storage';

export default {
  MAINTENANCE_RUNNING: {
    what: '此集群正在压缩或整理碎片。',
    next: '请等待该任务完成后重试。',
  },
  MEMBER_UNHEALTHY: {
    what: '{member} 无响应，或没有跟随 Leader。',
    next: '请先恢复该成员，否则其他成员整理碎片时集群可能中断服务。',
  },
  MEMBER_NOT_CAUGHT_UP: {
    what: '{member} 已完成碎片整理，但还没有追上 Leader。',
    next: '其余成员未作处理。请查看它的日志，待它追上后重试。',
  },
  THROUGH_PROXY: {
    what: '此连接经过 etcd 的 gRPC 代理，无法指定单个成员。',
    next: '请直接连接各成员的地址。',
  },
  HASHES_NOT_COMPARABLE: {
    what: '各成员的哈希涵盖的修订版本不同，无法比较。',
    next: '可能正在压缩，请稍后再比较。',
  },
} satisfies Translation<typeof en>;
