import type { Translation } from '@shared/language';
import type en from '../en/failures-of-sources';

export default {
  KEY_FILE_DAMAGED: {
    what: '无法读取 {name} 的第 {line} 行：{reason}。',
    next: '未写入任何内容。请修正文件，或选择其他格式。',
  },
  KEY_FILE_DUPLICATE: {
    what: '{name} 中的键 {key} 重复出现在第 {other} 行和第 {line} 行。',
    next: '未写入任何内容。请删除其中一处。',
  },
  KEY_FILE_MASKED: {
    what: '{name} 导出时未包含敏感信息，{key} 的值已脱敏。',
    next: '请连同敏感信息重新导出，或从文件中删除已脱敏的键。',
  },
  KEY_FILE_NEWER: {
    what: '{name} 由更新版本的 Quorate 写入。',
    next: '请更新 Quorate，或以 etcdctl 的 JSON 格式重新导出。',
  },
  TRANSFER_GONE: {
    what: 'Quorate 已不再保留此文件。',
    next: '请重新选择文件，或重新导出。',
  },
  FORMAT_CANNOT_HOLD: {
    what: '此格式无法保存键 {key}：{reason}。',
    next: '请导出为 Quorate 格式或 etcdctl 的 JSON，两者都能保存任意键和值。',
  },
} satisfies Translation<typeof en>;
