import type { Translation } from '@shared/language';
import type * as en from './en-control';

export const control = {
  noAnswer: (dataFolder) =>
    `使用数据目录 ${dataFolder} 的 Quorate 无响应。如果它被挂起或卡住，请恢复或结束它，然后重试。`,
  ended: (dataFolder) => `Quorate 的后台进程刚启动就退出了。请查看 ${dataFolder} 中的 log/engine.log。`,
  lost: '命令完成之前，Quorate 已被关闭。再次运行前，请先确认哪些操作已生效。',
  throwawayEnded: '临时集群的 Quorate 进程已结束，可能是被强制终止了。',
  noTemporaryFolder: (reason) => `Quorate 无法创建临时文件夹（${reason}）。请将 TMPDIR 设为可写的文件夹。`,
  otherVersion: ({ host, version, pid }, own) =>
    `Quorate ${version} 正在运行（进程 ${pid}），而此命令的版本是 ${own}。` +
    `${host === 'background' ? '请等待它的命令结束' : '请将它关闭'}，然后重试。`,
  busy: (pid, dataFolder) =>
    `有一条 quorate 命令仍在使用数据目录 ${dataFolder}（进程 ${pid}）。请等待它完成或结束它，然后重试。`,
} satisfies Translation<typeof en.control>;
