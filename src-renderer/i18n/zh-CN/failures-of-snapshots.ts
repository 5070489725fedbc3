import type { Translation } from '@shared/language';
import type en from '../en/failures-of-snapshots';

export default {
  CLONE_NEEDS_ETCD: {
    what: '数据来自 etcd {version}，已安装的 etcd 都无法运行它。',
    next: '请在设置中安装 etcd {version} 后重新克隆。',
  },
} satisfies Translation<typeof en>;
