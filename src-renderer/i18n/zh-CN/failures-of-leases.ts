import type { Translation } from '@shared/language';
import type en from '../en/failures-of-leases';

export default {
  LEASE_NOT_FOUND: {
    what: '租约 {lease} 不存在：它已过期、已被撤销或从未创建。',
    next: '请选择其他租约，或新建一个。',
  },
  SOME_LEASE_NOT_FOUND: {
    what: '此变更涉及的 {leases} 个租约中至少有一个已失效，etcd 拒绝了变更。',
    next: '请在“租约”中确认哪些仍然存在，然后重试。',
  },
  LEASE_EXISTS: {
    what: 'ID 为 {lease} 的租约已存在。',
    next: '请换一个 ID，或留空由 etcd 分配。',
  },
  LEASE_RENEWAL_UNANSWERED: {
    what: '没有成员响应续约，租约可能已失效。',
    next: 'Quorate 会继续尝试。请在“集群”中检查是否有 Leader。',
  },
  LEASE_NOT_RENEWED: {
    what: '服务器有响应，但没有续约：只剩 {seconds} 秒。',
    next: '请直接连接成员。启用认证时，etcd 的 gRPC 代理不会续约。',
  },
  LEASE_RENEWED_TOO_LATE: {
    what: '连续 {seconds} 秒未能续约，TTL 为 {ttl} 秒的租约已过期，其键已被删除。',
    next: '请创建新租约，并重新写入这些键。',
  },
  LEASE_SEARCH_TOO_WIDE: {
    what: '有 {count} 个键以此文本开头，而一次搜索最多读取 {limit} 个。',
    next: '请输入更完整的键名。',
  },
  LEASE_TTL_TOO_LARGE: {
    what: '租约的 TTL 不能为 {seconds} 秒。',
    next: 'etcd 的上限是 9,000,000,000 秒。',
  },
} satisfies Translation<typeof en>;
