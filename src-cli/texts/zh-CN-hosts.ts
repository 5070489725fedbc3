import type { Translation } from '@shared/language';
import type * as en from './en-hosts';

export const open = {
  description: '打开窗口；无法打开时改用浏览器模式（默认命令）',
  more: '这些选项仅在浏览器模式下有效。',
  instead: (reason) => `${reason}改用浏览器模式。`,
  display: {
    none: '没有图形界面：DISPLAY 和 WAYLAND_DISPLAY 均未设置。',
    silent: 'DISPLAY 或 WAYLAND_DISPLAY 指定的显示服务无响应。',
  },
  noElectron: '此安装不含窗口所需的 Electron。',
  notInOverride: 'ELECTRON_OVERRIDE_DIST_PATH 中没有 Electron。',
  ended: (code, said) => `Electron 刚启动就退出了，退出码为 ${code}${said === '' ? '' : `（${said}）`}。`,
  sandbox: (helper) =>
    `在此系统上，Electron 的沙箱程序必须属于 root 才能打开窗口：sudo chown root "${helper}" && sudo chmod 4755 "${helper}"。`,
  asRoot: '沙箱无法在 root 下运行，将在不启用沙箱的情况下打开窗口。',
} satisfies Translation<typeof en.open>;

export const serve = {
  description: '以浏览器模式运行，并输出访问地址',
  port: '监听的端口；默认为任意空闲端口',
  host: '监听的 IP 地址；默认为回环地址',
  terminal: '启用终端：任何知道地址的人都能使用 Shell',
  open: '同时在浏览器中打开该地址',
  more: `地址中含有密钥，服务运行期间可在任何浏览器中使用。
流量未加密：使用非回环地址时，网络中的其他人可以读取。

不指定 --port 和 --host 时，每次启动都会使用 .localhost 下的随机名称。
如果本机的其他用户事先知道地址，就可能劫持会话，此时请使用新的无痕窗口。
Quorate 退出后，他们还可以占用该地址：请关闭相关标签页，不要重新加载。`,
  notAPort: '端口必须是不超过 65535 的数字。',
  notAnAddress: '请指定 IP 地址或 localhost。',
  portTaken: (port) => `端口 ${port} 已被占用。`,
  otherPort: '请用 --port 另选一个。',
  addressElsewhere: (address) => `${address} 不是本机的地址。`,
  otherAddress: '请用 --host 指定本机地址，或省略该参数。',
  at: (url) => `Quorate 的访问地址：${url}`,
  howToStop: '按 Ctrl+C 停止。',
  stopping: (ending, staying) =>
    (ending.length === 0 ? '正在停止 Quorate…' : `正在停止 Quorate 和集群 ${ending.join('、')}…`) +
    (staying.length === 0 ? '' : `继续运行的集群：${staying.join('、')}。`),
  opening: (browser) => `正在打开 ${browser}。`,
  openingAsRoot: (browser) => `沙箱无法在 root 下运行，将在不启用沙箱的情况下打开 ${browser}。`,
  noBrowser: '无法打开浏览器，请手动打开该地址。',
} satisfies Translation<typeof en.serve>;
