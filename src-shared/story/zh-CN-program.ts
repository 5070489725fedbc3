import type { Translation } from '../language';
import type * as en from './en-program';
import { notes } from './zh-CN-notes';

export const program = {
  outcome: {
    survived: '你的程序通过了演练。',
    failed: '你的程序未通过演练。',
    undecided: 'Quorate 无法判定你的程序是否通过演练。',
  },
  verdict: {
    survived: '程序持续运行，并在最后一次故障之后正常工作。',
    'ended-early': '程序在演练结束前退出，退出码为 {status}。程序必须一直运行到演练结束。',
    'not-recovered': '直到演练停止等待，程序仍未恢复。',
    harmed: '程序持续运行，但故障对它造成了损害。请查看下方的发现。',
    'never-connected': '程序从未连接，因此没有注入故障。程序必须从 ETCD_ENDPOINTS 读取端点。',
    interrupted: '演练被中断。',
    unplanned: '演练未按计划进行。请查看各个步骤。',
    tls: 'TLS 隐藏了程序的调用。如需查看，请在不使用 TLS 的情况下运行演练。',
    'not-grpc': '程序没有发起 gRPC 调用，而 Quorate 无法解析其他类型的调用。',
    'no-evidence':
      '最后一次故障之后，没有证据表明程序仍在工作。请让它持续发起调用或接收 Watch 事件，直到演练结束。',
    unsettled: '演练停止等待时，程序的某个 Watch 或租约既未恢复，也未确认丢失。',
  },
  endedUnconnected: '程序的退出码为 {status}。',
  untouched: '故障没有影响程序正在使用的成员。滚动重启会影响每个成员。',
  facts: {
    title: '你的程序',
    value: '遇到的情况',
    members: '使用过的成员',
    calls: '调用',
    callCounts: '成功 {succeeded} 次，失败 {failed} 次',
    outage: '没有成功调用的最长时间',
    outageOpen: '{time}，持续到结束',
    watches: 'Watch',
    watchCounts: '中断 {lost} 个，恢复 {resumed} 个',
    leases: '租约',
    leaseCounts: '保住 {kept} 个，丢失 {lost} 个，尚未续约 {pending} 个',
  },
  faults: {
    title: '故障',
    isTouched: '是否影响所用成员',
    success: '下一次成功',
    yes: '是',
    no: '否',
    successAt: '{time}后，在 {member} 上',
    none: '无',
    kind: { ...notes.did, split: notes.done.split, fill: notes.done.fill },
  },
  failures: {
    title: '失败类型',
    count: '调用数',
    methods: '方法',
    message: '消息',
    cancelled: '已取消或超时',
    lost: '连接断开',
  },
  methods: { title: '方法', succeeded: '成功', failed: '失败' },
  finding: { harm: '发现', advice: '建议', resolved: '已解决', title: '{kind}（{name}）：{title}。' },
  skipped: '有 {n} 次调用因速率过高而未被统计。',
  unseen:
    'Quorate 只能看到到达成员端口的调用，看不到被拒绝的连接，也看不到客户端没有发出的调用。程序空闲的时间不算作中断。',
} satisfies Translation<typeof en.program>;
