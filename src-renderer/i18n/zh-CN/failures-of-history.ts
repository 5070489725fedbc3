import type { Translation } from '@shared/language';
import type en from '../en/failures-of-history';

export default {
  TRANSACTION_TOO_LARGE: {
    what: '此事务修改的键超过 {limit} 个，无法从 Watch 中撤销。',
    next: '请在“键值”中查看修订版本 {revision}，并还原该目录。',
  },
} satisfies Translation<typeof en>;
