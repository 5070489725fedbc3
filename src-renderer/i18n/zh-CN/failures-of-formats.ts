import type { Translation } from '@shared/language';
import type en from '../en/failures-of-formats';

export default {
  KEY_FILE_TOO_LARGE: {
    what: '{name} 超过了 YAML、嵌套 JSON、.env 和 .properties 的 {limitMib} MiB 上限。',
    next: '请拆分文件。大量导出请使用没有大小限制的 Quorate 格式。',
  },
} satisfies Translation<typeof en>;
