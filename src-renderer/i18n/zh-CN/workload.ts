import type { Translation } from '@shared/language';
import type en from '../en/workload';

export default {
  title: '负载',
  trace: '最近一分钟的操作：已确认的自下而上，失败的自上而下',
  idle: '看看节点故障时客户端会察觉到什么。',
  perSecond: '{n} 次操作/秒',
  starting: '正在连接…',
  silent: '已有 {time}没有操作被确认',
  ending: '正在删除负载的键…',
  noFailures: '没有失败',
  failures: '{n} 次失败：{kinds}',
  kind: '{kind} {n}',
  kinds: {
    DEADLINE_EXCEEDED: '超时',
    NO_LEADER: '没有 Leader',
    ENDPOINT_UNREACHABLE: '连接断开',
    ETCD_ERROR: 'etcd 错误',
    other: '其他',
  },
  unknown: '{n} 次写入仍有可能已生效。',
  figure: {
    p50: 'p50',
    p50Hint: '一半的已确认操作耗时低于此值。从各操作的计划发送时间算起。',
    p99: 'p99',
    p99Hint: '99% 的已确认操作耗时低于此值。从各操作的计划发送时间算起。',
    gap: '最长中断',
    gapHint: '没有任何操作被确认的最长时间',
    revision: '最新修订版本',
    revisionHint: '最后一次已确认写入的修订版本',
  },
  ended: {
    title: '{time}内确认了 {n} 次操作',
    size: '已提前结束：负载最多写入数据库剩余空间的四分之一，且不超过 512 MiB。etcd 存储这些数据可能需要两倍的空间。',
    'untold-size':
      '已提前结束：etcd 未报告剩余空间，负载只能写入 4 MiB。',
    failed: '因出错而提前结束：“{error}”',
    leaseOver: '已提前结束：负载的租约被撤销或已过期，etcd 删除了它的键。',
    crashed: '因 Quorate 出错而提前结束。',
    'other-history':
      '已提前结束：集群回到了更早的状态，或响应来自另一个集群，例如在还原之后。',
    redirected: '已提前结束：连接的端点或凭据已更改。',
    'narrow-link':
      '未能运行：到此集群的链路太慢。请降低速率或减小值的大小。',
    slept: '已提前结束：计算机进入了睡眠，或 Quorate 被暂停。',
    notKnown: '已确认的写入可能丢失。',
    kept: '已确认的写入均未丢失。',
    keptAndRead: '已确认的写入均未丢失，每次读取都得到了最新值。',
    missing:
      '已确认的写入有丢失：{n} 个键缺少最后一次写入。',
    notRead: '无法确定已确认的写入是否丢失：结束时未能读取这些键。',
    'other-clients':
      '无法确定已确认的写入是否丢失：其他客户端更改或删除了负载的键。',
    'unknown-cause':
      '部分键与负载写入的内容不符。可能是 etcd 丢失了写入，也可能是其他客户端更改了键。Quorate 无法区分，例如 etcd 的历史已被压缩时。',
    wrong:
      '{n} 次已确认的操作与其他操作矛盾，例如读到了旧值。',
    keysLeft:
      'Quorate 未能删除负载的键。只要 etcd 有 Leader 且没有 CORRUPT 告警，就会在一分钟内删除剩余的键。',
  },
  action: {
    open: '启动负载…',
    again: '再次启动…',
    stop: '停止负载',
    stopShort: '停止',
    copyHistory: '复制操作记录的路径',
    dismiss: '关闭负载',
  },
  historyCopied: '已复制路径。文件中每个已发送的操作占一行，最大 32 MiB。',
  form: {
    title: '启动负载',
    text: '客户端读写 {prefix} 下的键，并统计失败次数。结束时会删除这些键。',
    pace: '速率',
    rate: '固定速率',
    full: '全速',
    perSecond: '每秒操作数',
    readPercent: '读取占比',
    more: '更多选项',
    keys: '键数',
    valueBytes: '值大小',
    bytes: '字节',
    clients: '客户端数',
    minutes: '运行时长',
    min: '分钟',
    seed: '随机种子',
    seedHint: '种子相同，操作序列也相同。',
    members: '客户端连接的节点',
    slow: '到此集群的链路较慢',
    slowText:
      '请选择较低的速率。链路承载不了的操作会失败，负载也可能提前结束。',
    noMember: '请至少选择一个节点。',
    wrong: '请输入 {min} 到 {max} 之间的整数。',
    submit: '启动',
  },
  confirm: {
    withdrawn: '连接的端点已更改，请核对后再启动负载。',
    title: '写入“{name}”？',
    rate: '负载每秒向此集群发送 {n} 次操作。',
    full: '负载将全速向此集群发送操作，这会拖慢其他客户端。',
    text: '{pace}它在 {prefix} 下最多写入 {keys} 个键，每个 {size}，最长持续 {minutes} 分钟，结束时删除这些键。每次写入都会占用数据库空间，直到下次压缩。',
    submit: '启动负载',
  },
} satisfies Translation<typeof en>;
