import type { Translation } from '@shared/language';
import type en from '../en/failures-of-cluster-files';

export default {
  CLUSTER_FILE_INVALID: {
    what: '无法使用 {path}。',
    next: '未做任何更改。请修正文件后重试。',
  },
  CLUSTER_NOT_BUILT: {
    what: '{node} 未能开始提供服务，新集群已被移除。{detail}',
    next: '请检查调优设置和 etcd 版本后重试。',
  },
  CLUSTER_HALF_BUILT: {
    what: '从 {path} 构建“{name}”的过程被中断，可能缺少键或用户。',
    next: '请用“quorate up --reset”重建，或在窗口中选择“打开集群文件…”。',
  },
  CLUSTER_NOT_FROM_FILE: {
    what: '集群“{name}”不是从 {path} 构建的。',
    next: '未做任何更改。请换一个名称。',
  },
  CLUSTER_HAS_CHECKPOINTS: {
    what: '重建“{name}”会删除它的检查点：{checkpoints}。',
    next: '未做任何更改。请先用“quorate checkpoint --delete NAME”逐个删除，或用“quorate down --delete”删除整个集群。',
  },
} satisfies Translation<typeof en>;
