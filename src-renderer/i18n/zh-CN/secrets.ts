import type { Translation } from '@shared/language';
import type en from '../en/secrets';

export default {
  log: {
    holds: '这些变更包含敏感信息',
    mayHold: '后续变更可能包含敏感信息',
    text: '文件会完整保存每个值，包括窗口中隐藏的密码、令牌和密钥。任何拿到该文件的人都能读取。',
    submit: '连同敏感信息保存',
  },
} satisfies Translation<typeof en>;
