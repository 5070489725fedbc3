import type { Translation } from '@shared/language';
import type * as en from './en-guards';

const ACCESS = { 'read-only': '为只读', confirm: '要求每次写入前确认' };

export const guards = {
  yes: '即使连接为只读或要求写入前确认，也输出变量',
  unguarded: (name, access) => `“${name}”${ACCESS[access]}，但使用这些变量的 etcdctl 可以随时写入。`,
  needsYes: '请加上 --yes 以输出变量，或使用窗口中受锁定保护的终端。',
  ask: '输出这些变量？[y/N] ',
  declined: '未输出变量。',
} satisfies Translation<typeof en.guards>;
