import type { Translation } from '@shared/language';
import type * as en from './en-checkpoints';

export const checkpoints = {
  description: '以指定名称保存本地集群的状态；不带名称时列出检查点',
  name: '检查点',
  force: '检查点已存在时替换',
  delete: '删除该检查点',
  reset: '让本地集群回到某个检查点',
  examples: `示例：
  quorate checkpoint seeded
  quorate reset seeded
  quorate reset before-reset   撤销上一次重置`,
  deleteWhich: '请指定要删除的检查点。',
  replaceIt: '请换一个名称，或加上 --force 替换它。',
  choices: (names) => `现有的检查点：${names.join('、')}。`,
  saveOne: '可用“quorate checkpoint NAME”保存一个。',
  saved: (cluster, name, size) => `已保存 ${cluster} 的检查点“${name}”（${size}）。`,
  deleted: (cluster, name) => `已删除 ${cluster} 的检查点“${name}”。`,
  resetting: (cluster, name) => `正在让 ${cluster} 回到“${name}”…`,
  goesOn: '重置仍在进行。请查看“quorate status”。',
} satisfies Translation<typeof en.checkpoints>;
