import type { Translation } from '../language';
import type * as en from './en-findings';

export const findings = {
  keys: {
    key: '键 {key}',
    prefix: '前缀 {key}',
    from: '从 {key} 起的键',
    between: '从 {key} 到 {end} 的键',
    all: '所有键',
  },
  others: '另有 {n} 处同类情况。',
  oneMember: {
    title: '只连接一个成员',
    titleSoFar: '目前只连接过一个成员',
    seen: '集群有 {members} 个成员，但自 {at} 起，它的所有连接都指向 {member}。',
    lost: '它于 {at} 失去 {member}，此后没有连接过其他成员。',
    adviceLost: '请检查它的客户端是否配置了所有成员的端点。',
    stranded: '它于 {at} 失去 {member}，在该成员宕机期间也没有切换到其他成员。',
    advice: '请为它的客户端配置所有成员的端点。',
    adviceSoFar: '有些客户端知道所有端点，但每次只用一个。请杀死 {member}，看它是否会切换。',
  },
  watchLost: {
    title: {
      lost: '故障转移后，它的 Watch 没有恢复',
      server: '被 etcd 取消后，它的 Watch 没有恢复',
      compaction: '历史压缩后，它的 Watch 没有恢复',
    },
    seen: '它在 {member} 上的 Watch（{keys}）于 {at} 结束，停在修订版本 {revision}。此后它仍在运行，集群也有 Leader，但这个 Watch 没有恢复。',
    advice: 'Watch 结束时，请从最后收到的修订版本的下一个起重新监听。',
    adviceCompacted: '历史压缩后，请重新读取这些键，再从该次读取的下一个修订版本起监听。',
  },
  missed: {
    fromNow: '从当前时刻恢复 Watch，{what}',
    tooLate: '恢复 Watch 的起点太晚，{what}',
    one: '漏掉了修订版本 {first}',
    many: '漏掉了修订版本 {first} 到 {last}',
    maybe: '可能漏掉了变更',
    seen: '它的 Watch（{keys}）于 {at} 结束，停在修订版本 {revision}。下一个 Watch 从修订版本 {resumedAt} 开始。',
    changes: '其间有 {n} 次变更，它既没有收到，也没有读取。',
    more: '可能还有更多。',
    unknown: '其间的历史已被压缩或无法查询，Quorate 无法确定有哪些变更。',
    advice:
      '请从最后收到的修订版本的下一个起恢复监听。也可以重新读取这些键，再从该次读取的下一个修订版本起监听。',
  },
  lease: {
    title: '停止了续约',
    seen: '它最后一次为租约 {lease} 续约是在 {at}。此后它继续运行的时间超过了 TTL（{ttl}），既没有续约，也没有撤销租约。',
    afterFailure: '续约是在连接断开或失去 Leader 时停止的。',
    advice: '续约失败时，请换一个成员重试。如果租约已不存在，请创建新租约并重新写入它的键。',
    adviceUnused: '如果不再需要该租约，请撤销它，让它的键立即删除。',
  },
  polling: {
    title: '每秒轮询 {rate} 次，而不是监听：{keys}',
    seen: '它在 {time}内重复了 {reads} 次相同的读取，既没有写入，也没有监听。',
    advice: '请只读取一次，再从该次读取的下一个修订版本起监听。',
  },
} satisfies Translation<typeof en.findings>;
