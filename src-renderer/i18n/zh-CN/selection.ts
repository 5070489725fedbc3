import type { Translation } from '@shared/language';
import type en from '../en/selection';

export default {
  label: '所选的键',
  count: '已选择 {n} 个键',
  counting: '正在选择…',
  searching: '搜索仍在进行，请等待完成或将其停止。',
  none: '所选的键都已不存在。',
  clear: '取消选择',
  moved: '读取期间列表发生了变化，请重新选择。',
  tooLarge: '行数过多，无法逐个选择',
  tooLargeText: '上限为 {n} 行，或名称合计 {size}。请选择它们所在的目录，或全选后再排除一部分。',
  button: { remove: '删除…', move: '移动…', copy: '复制到…', export: '导出…', lease: '租约…' },
  menu: {
    remove: '删除 {n} 个键…',
    move: '移动 {n} 个键…',
    copy: '复制 {n} 个键到…',
    export: '导出 {n} 个键…',
    lease: '更改 {n} 个键的租约…',
  },
  command: {
    remove: '删除所选的键…',
    move: '移动所选的键…',
    copy: '复制所选的键到…',
    export: '导出所选的键…',
    lease: '更改所选键的租约…',
  },
  exportHits: '导出结果…',
  removeTitle: '删除 {n} 个键',
  review: '预览…',
  move: {
    action: '重命名或移动…',
    command: '重命名或移动当前键或目录…',
    title: {
      key: '重命名或移动键',
      folder: '重命名或移动目录',
      selection: '移动 {n} 个键',
    },
    text: 'etcd 不支持重命名，因此会以新名称写入每个键，再删除原键。值和租约保持不变。',
    name: '新名称',
    folder: '目标目录',
    example: '{from}name 将变为 {to}name',
    same: '位置没有变化，请输入其他名称。',
  },
  copy: {
    title: '复制 {n} 个键',
    keepLeases: '保留租约（限同一集群内）',
  },
  lease: {
    title: '更改 {n} 个键的租约',
    hint: '此租约结束时，这些键会被删除。留空则解除它们的租约。',
    ttlHint: '为所有键创建同一个租约，从预览开始时计时。',
  },
} satisfies Translation<typeof en>;
