import type { Translation } from '@shared/language';
import type en from '../../en/local/members';

export default {
  leadHint: 'Leader 立即让位给它，无需等待选举超时',
  promoteHint: '追上 Leader 后立即提升',
  replaceNode: '替换…',
  replaceHint: '删除它的数据，再重新加入并从其他节点同步',
  moveNode: '更改端口…',
  needsOthers: '变更成员需要另有一个健康且能找到 Leader 的节点',
  maxNodes: '集群最多有 {n} 个节点',
  down: '请先启动或移除 {nodes}：其他成员全部在线时，etcd 才接受新成员',
  downWithoutLeader: '请先启动 {nodes}：集群有 Leader 时节点才能加入',
  needed: '{nodes} 不健康，少了 {node}，其余节点将不足多数派。请先修复或移除不健康的节点。',
  unwell: '{nodes} 不健康：其他成员全部健康时，etcd 才接受新成员',
  move: {
    title: '更改 {node} 的端口',
    restarts: '{node} 将重启，其他节点会获知它的新地址。如果另有节点离线，写入可能中断。',
    rejoins:
      '此版本的 etcd 无法更改 Learner 的地址，因此 {node} 将退出集群并丢弃数据，再重新加入并从其他节点同步。',
    port: '客户端端口',
    next: 'Peer 端口为 {port}。',
    invalid: '请输入 {min} 到 {max} 之间的整数。',
    submit: '更改端口',
  },
  add: {
    title: '为 {name} 添加节点',
    text: '它先以 Learner 身份加入并同步数据，在此期间多数派不变。',
    role: '追上进度后',
    voter: '参与投票',
    learner: '保持为 Learner',
    learnerHint: '它会持续接收数据，多数派不变。',
    submit: '添加节点',
  },
  underWay: '请等待当前的成员变更完成',
  replace: {
    title: '替换 {node}？',
    text: '集群将移除 {node} 并删除其数据。随后它以新成员的身份重新加入，并从其他节点同步数据。',
    submit: '删除数据并替换',
  },
  remove: {
    title: '从 {name} 中移除 {node}？',
    text: '它的进程将结束，文件夹将被删除，包括数据、日志，以及恢复或还原时保留的旧数据。',
    submit: '移除节点和数据',
  },
  catchingUp: '追上 Leader 后即可投票，还差 {n} 个日志条目。',
  votesSoon: '追上 Leader 后即可投票。',
} satisfies Translation<typeof en>;
