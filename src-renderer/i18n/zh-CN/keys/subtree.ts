import type { Translation } from '@shared/language';
import type en from '../../en/keys/subtree';

export default {
  open: '以 YAML 编辑…',
  command: '以 YAML 编辑目录…',
  title: '以 YAML 编辑目录',
  editor: '键的 YAML',
  reading: '正在读取键…',
  hint: '每个值对应一个键。列表项从 0 开始编号。',
  unfit: {
    large: '此目录超过 {keys} 个键或 {size}，请选择较小的目录。',
    binary: '此目录含有二进制数据或 Kubernetes 对象，请逐个编辑其中的键。',
  },
  mistake: {
    syntax: '第 {line} 行：{detail}',
    documents: '第 {line} 行：这里开始了第二个文档。请把所有键放在一个文档中。',
    twice: '第 {line} 行：{detail} 重复定义。',
    long: '文本过大或过于复杂，无法放入一个事务。请分几次保存。',
    shape:
      '第 {line} 行：只能使用由标量组成的映射和列表，不能使用别名或标签。其他内容请加引号。',
  },
  tooMany: '此修改涉及 {n} 个键，而一个事务最多容纳 {limit} 个。请分几次保存。',
  counts: '将在一个事务中创建 {created} 个、修改 {changed} 个、删除 {deleted} 个键。',
  conflict: '有键在此期间发生了变更，本次操作未保存任何内容。',
  changed: '开始编辑之后，有键发生了变更。',
  compared: '现在比较的是你的修改与它们的当前值。',
  leasedGone:
    '有 {n} 个带租约的键已不存在，保存时会重新创建，但不带租约。',
  leased: '{keys} 带有租约',
  broken: '{keys} 将不再是有效的 JSON。',
  leasedText:
    '保存到带租约的键中的内容，会在租约结束时被删除。重命名某个值或在列表中移动它时，租约不会跟随。',
  stillSaving: '上一次保存尚未完成。如果还未发出，“放弃修改”可以将其撤回。',
  kept: '对 {prefix} 的修改尚未保存',
  keptText: '它保留在键树下方的“未保存的修改”中。',
  secrets: '此目录含有私钥或密码，编辑器会显示它们。',
  stored: '修改前',
  edited: '修改后',
  discard: '放弃修改',
  review: '预览变更',
  back: '返回',
  save: '保存',
  saved: '已保存 {n} 个键的变更。',
} satisfies Translation<typeof en>;
