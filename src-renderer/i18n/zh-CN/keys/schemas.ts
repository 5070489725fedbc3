import type { Translation } from '@shared/language';
import type en from '../../en/keys/schemas';

export default {
  open: 'Protobuf Schema…',
  title: 'Protobuf Schema',
  description: '为键绑定消息类型，即可按 JSON 查看和编辑其值。不会向集群写入任何内容。',
  bindings: '此连接的绑定',
  none: '此连接暂无绑定。',
  order: '一个键匹配多个绑定时，以第一个为准。',
  remove: '移除 {keys} 的绑定',
  files: {
    label: 'Schema',
    add: '添加文件…',
    addFolder: '添加文件夹…',
    clear: '清空',
    hint: '.proto 文件及其导入的文件，或 protoc、buf 生成的描述符集。Quorate 会保留一份副本。',
    chosen: '{n} 个文件',
    needed: '请先添加 Schema 文件。',
  },
  type: {
    label: '消息类型',
    list: '消息类型',
    more: '输入以查找更多。',
    unknown: '请选择 Schema 中的一个消息类型。',
  },
  prefix: '键的前缀',
  prefixHint: '留空表示所有键。',
  suffix: '键的后缀',
  suffixHint: '可选，如 Vitess 的 /Tablet。',
  badEscape: '反斜杠必须用于转义，如 \\x00。反斜杠本身请写两个。',
  bind: '绑定',
} satisfies Translation<typeof en>;
