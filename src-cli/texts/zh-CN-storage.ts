import type { Translation } from '@shared/language';
import type * as en from './en-storage';

export const storage = {
  help: {
    compact: '丢弃旧的历史，保留最近的部分',
    keep: '保留的历史修订版本数（默认：最新的十分之一，至少 10 个）',
    revision: '丢弃此修订版本之前的历史',
    compactExamples: `示例：
  quorate compact -c prod --dry-run
  quorate compact -c prod --keep 10000 --yes`,
    defrag: '依次整理各成员的碎片以释放空间，Leader 最后',
    force: '即使集群不健康，也继续处理有响应的成员',
    defragExamples: `示例：
  quorate defrag -c prod --dry-run
  quorate defrag -c prod --yes`,
    dryRun: '只显示将要执行的操作',
    yes: '不询问',
  },
  notWhole: '必须是不小于 0 的整数。',
  future: (revision, newest) => `集群当前的修订版本为 ${newest}，不存在修订版本 ${revision}。`,
  member: (name, now, after, isLeader) =>
    `${name}${isLeader ? '（Leader）' : ''}：当前 ${now}，整理后约 ${after}`,
  mayForce: '加上 --force 可继续处理有响应的成员。',
  askToCompact: (name) => `压缩“${name}”？[y/N] `,
  askToDefragment: (name) => `整理“${name}”的碎片？[y/N] `,
  needsYes: '没有可供确认的终端，因此未作任何更改。',
  needsYesNext: '请加上 --yes 以跳过确认。',
  declined: '未作任何更改。',
} satisfies Translation<typeof en.storage>;
