import type { Translation } from '@shared/language';
import type * as en from '../en/key-file-reasons';

export const damage = {
  syntax: '不符合此格式的语法',
  shape: '某个字段缺失或不符合此格式',
  encoding: 'base64、十六进制或转义无效',
  cut: '文件意外结束',
  more: 'etcdctl 只输出了部分键（"more": true），请去掉 --limit 后重新运行',
  noValues: '其中没有值，可能使用了 --keys-only 或 --count-only',
  empty: '文件为空',
  emptyKey: '键为空',
  tooLong: '内容过长',
  tooMany: '条目数超过了此格式的上限',
  tooDeep: '嵌套超过 100 层',
  documents: '出现了第二个 YAML 文档，而一个文件只能包含一个',
  tag: '含有 !Ref 等只有特定程序才能识别的 YAML 标签',
  header: '没有包含 Key 和 Value 列的表头',
  columns: '单元格数量与表头不符；含分隔符的值请用双引号括起',
  quotes: '引号未闭合或出现在单元格内部；请用双引号括起单元格，并将其中的引号写两次',
} satisfies Translation<typeof en.damage>;

export const unfit = {
  keyNotText: '键不是文本',
  valueNotText: '值不是文本',
  keyAndFolder: '它与导出的目录同名',
  keyTooLong: '键过长',
} satisfies Translation<typeof en.unfit>;
