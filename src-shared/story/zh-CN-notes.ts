import type { Translation } from '../language';
import type * as en from './en-notes';

export const notes = {
  did: {
    kill: '已杀死 {nodes}',
    stop: '已停止 {nodes}',
    start: '已启动 {nodes}',
    restart: '已重启 {nodes}',
    pause: '已暂停 {nodes}',
    resume: '已恢复运行 {nodes}',
    'cut-off': '已隔离 {nodes}',
    flap: '{nodes} 的链路时断时续',
    'fail-disk': '{nodes} 的磁盘发生故障',
    replace: '已替换 {nodes}',
  },
  done: {
    split: '已将集群分区',
    heal: '已修复所有链路',
    write: '已反复写入一个键',
    fill: '已写入大量数据以写满数据库',
    compact: '已压缩历史',
    defragment: '已整理运行中节点的碎片',
    disarm: '已解除告警',
  },
  expected: {
    'new-leader': '选出 Leader',
    'no-leader': '没有 Leader',
    healthy: '所有节点健康',
    writes: 'Leader 能确认写入',
    'no-writes': '受影响的节点不确认任何写入',
    snapshot: '该节点收到快照',
    'no-space': '触发 NOSPACE 告警',
    'history-gone': '旧修订版本已被丢弃',
  },
} satisfies Translation<typeof en.notes>;
