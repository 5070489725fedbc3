import type { Translation } from '@shared/language';
import type * as en from './en-generate';

export const generate = {
  description: '生成 .env 文件、简短的示例程序，或无需 Quorate 即可运行本地集群的文件',
  what: '要生成的内容',
  connection: '已保存的连接，用于 .env 文件或示例程序',
  output: '写入的文件夹，默认为当前文件夹',
  withPassword: '将本地集群的密码写入 .env 文件',
  force: '替换已存在的文件',
  examples: `示例：
  quorate generate env --with-password
  quorate generate go -c staging -o example
  quorate generate compose -n demo`,
  existsNext: '请用 --output 选择其他文件夹，或加上 --force 替换它。',
  onlyLocal: '已保存的连接只能生成 .env 文件或示例程序，且不会包含其密码。',
  written: (paths: readonly string[], run: string) =>
    `已写入 ${paths.join('、')}。请在该文件夹中运行：\n  ${run}`,
} satisfies Translation<typeof en.generate>;
