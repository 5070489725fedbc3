import type { Translation } from '@shared/language';
import type en from '../en/failures-of-changes';

export default {
  KEYS_CHANGED: {
    what: '未写入任何内容，因为这些键已被修改：{keys}。',
    next: '请重新预览变更，查看它们的当前值。',
  },
  KEYS_COLLIDE: {
    what: '未写入任何内容，因为这些键已存在：{keys}。',
    next: '请选择跳过还是覆盖。',
  },
  LEASE_ENDED: {
    what: '未写入任何内容，因为这些键的租约已失效：{keys}。',
    next: '请预览变更，以不带租约的方式还原它们。',
  },
  LEASE_OUTSIDE_NAMESPACE: {
    what: '未撤销租约 {lease}，因为它还绑定了此命名空间之外的键（{keys}）。',
    next: '请改为删除自己的键，或通过不带命名空间的连接撤销。',
  },
  RANGE_BUSY: {
    what: '未写入任何内容，因为此范围内的其他键一直在变化。',
    next: '请重试，或减少每次修改的键数。',
  },
  CANNOT_UNDO: {
    what: '无法撤销此变更，因为没有保留旧值。',
    next: '如果 etcd 仍保留该修订版本，可从键的历史中还原。',
  },
  CHANGE_GONE: {
    what: '此变更已不再保留。',
    next: '请重新发起，或从键的历史中还原旧值。',
  },
  CHANGE_RUNNING: {
    what: '此变更仍在写入。',
    next: '请等待任务结束，或取消任务。',
  },
} satisfies Translation<typeof en>;
