import type { Translation } from '@shared/language';
import type en from '../en/jobs-of-upgrade';

export default {
  rollEtcd: {
    running: '正在将 {name} 更改为 etcd {version}',
    done: '已将 {name} 更改为 etcd {version}。',
    failed: '未能将 {name} 更改为 etcd {version}。',
    cancelled: '已取消将 {name} 更改为 etcd {version}。',
    cutShort: '将 {name} 更改为 etcd {version} 时被中断。请打开该集群以完成或回退。',
    step: {
      starting: '启动 {node}',
      backingUp: '保存备份',
      backedUp: '已保存备份 {file}',
      enablingDowngrade: '校验并启用到 {version} 的降级',
      convertingData: '等待所有节点将数据转换为 {version} 的格式',
      handingOver: '将 Leader 从 {node} 转移出去',
      restarting: '以 etcd {version} 重启 {node}',
      catchingUp: '等待 {node} 追上进度',
      goingBack: '将 {node} 回退到 etcd {version}',
      cancellingDowngrade: '取消降级',
    },
  },
} satisfies Translation<typeof en>;
