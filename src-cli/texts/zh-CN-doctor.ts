import type { Translation } from '@shared/language';
import type * as en from './en-doctor';

export const doctor = {
  description: '检查集群的健康状况，并给出处理建议',
  hashes: '同时比较各成员的哈希；每个成员都要读取整个数据库',
  markdown: '以 Markdown 输出完整报告，便于反馈问题',
  all: '同时列出已通过和已跳过的检查',
  strict: '有检查无法进行时，退出码也为 1',
  more: `出现警告或严重问题，或集群无响应时，退出码为 1。
无法进行的检查会如实列出，只在使用 --strict 时影响退出码。`,
  checking: (name) => `正在检查 ${name}…`,
  line: (title, text) => `${title}：${text}`,
} satisfies Translation<typeof en.doctor>;
