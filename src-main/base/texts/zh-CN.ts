import type { FileAction } from '@shared/contract/base/reasons';
import type { Translation } from '@shared/language';
import type { en } from './en';
import { control } from './zh-CN-control';
import { drill } from './zh-CN-drill';

const actions: Readonly<Record<FileAction, string>> = {
  open: '打开',
  read: '读取',
  write: '写入',
  create: '创建',
  delete: '删除',
  'open-data-folder': '打开数据目录',
  'install-package': '运行软件包安装程序',
};

const otherFolder = '如需使用其他数据目录，请设置 QUORATE_DATA。';

export const zhCN = {
  control,
  drill,

  menu: {
    file: '文件(&F)',
    newWindow: '新建窗口',
    openDataFolder: '打开数据目录',
    view: '视图(&V)',
    reload: '重新加载',
    documentation: 'etcd 文档',
    edit: '编辑',
    undo: '撤销',
    redo: '重做',
    cut: '剪切',
    copy: '复制',
    paste: '粘贴',
    selectAll: '全选',
    close: '关闭窗口',
    quit: '退出',
    devTools: '切换开发者工具',
    fullScreen: '切换全屏',
    window: '窗口',
    minimize: '最小化',
    zoom: '缩放',
    front: '前置全部窗口',
    help: '帮助',
    about: '关于 Quorate',
    services: '服务',
    hide: '隐藏 Quorate',
    hideOthers: '隐藏其他',
    showAll: '全部显示',
  },

  noEndpoint:
    'etcdctl 没有可用的端点：没有节点在运行、连接已被删除，或端点属于不同的集群。如果命令一直等待，请按 Ctrl+C。',
  passwordKept:
    'Quorate 未传入密码：某个地址不是此连接的端点或未使用其 TLS，或某个参数缺少值。--cluster 使用的是成员通告的地址。请用 --user 登录。',
  terminalLocked:
    'Quorate 未运行此命令：连接已锁定，而命令可能会写入。请在顶栏选择“解锁 10 分钟”后重新运行。',
  passwordNotPrinted: 'Quorate 未传入密码，因为 --debug 会将它打印出来。',

  crashed: {
    message: '此窗口已崩溃。',
    detail: (reason, code) => `未保存的修改已丢失，集群不受影响。（${reason}，代码 ${code}）`,
    reload: '重新加载',
    close: '关闭窗口',
  },
  hangs: {
    message: '此窗口无响应。',
    detail: '集群仍在运行。重新加载会丢失未保存的修改。',
    reload: '重新加载',
    wait: '等待',
  },
  busy: { message: '此窗口正忙。', detail: '现在离开会丢失未保存的修改。', leave: '离开', wait: '等待' },
  unsaved: {
    message: '此窗口有未保存的修改。',
    detail: '离开后，这些修改将丢失。',
    leave: '离开',
    stay: '留下',
  },

  quit: {
    message: '现在退出 Quorate？',
    risk: (risk) => {
      switch (risk.kind) {
        case 'jobs':
          return `有 ${risk.count} 个任务仍在修改键或租约，退出会使其中途停止。`;
        case 'commands':
          return `有 ${risk.count} 个终端仍在运行命令，退出会终止所有命令。`;
        case 'lastCopies':
          return (
            `集群 ${risk.names.join('、')} 的数据文件已被删除，运行中的 etcd 可能持有某些键的最后一份数据。` +
            '如需先保存，请打开节点的终端并输入 etcdctl snapshot save FILE。'
          );
      }
    },
    quit: '退出',
    stay: '取消',
  },

  notLoaded: {
    title: '无法加载窗口',
    text: (reasonHtml) =>
      `<code>${reasonHtml}</code></p><p><a href="/">重试</a>。如果仍然失败，Quorate 的文件可能不完整，请重新安装。集群不受影响。`,
  },
  needsAddress: {
    title: '此页面需要完整的地址',
    text: 'Quorate 已重启，或此地址缺少令牌。请打开 Quorate 启动时输出的地址，它以 <code>/?token=...</code> 结尾。如果找不到该地址，请重启 Quorate。',
  },
  tooManyCookies: {
    title: '浏览器发送的 Cookie 过多',
    text: '同一地址上的所有服务器共用 Cookie，而另一个服务器设置了太多。请清除此地址的 Cookie 或使用无痕窗口，再打开 Quorate 启动时输出的地址。',
  },
  opening: { title: '正在打开 Quorate', text: '请稍候。' },

  start: {
    failed: (reason) => `Quorate 无法启动：${reason}`,
    locked: ({ host, pid, path, address }) =>
      `Quorate 已${host === 'serve' ? '以浏览器模式运行' : '在窗口中打开'}（进程 ${pid}），数据目录为 ${path}。` +
      `${address === null ? '请直接使用它' : `请打开 ${address}`}，或先将它关闭。${otherFolder}`,
    notYours: (path) =>
      `${path} 属于其他用户，对方可借此让 Quorate 运行其程序。请将 QUORATE_DATA 设为你自己的文件夹。`,
    newer: (path) => `数据目录 ${path} 由更新版本的 Quorate 写入，请启动该版本。${otherFolder}`,
    notPermitted: (action, path) => `Quorate 没有权限${actions[action]} ${path}。请检查其所有者和权限。`,
    diskFull: (path) => `${path} 所在的磁盘已满。请释放空间后重启 Quorate。`,
    diskReadOnly: (path) => `${path} 所在的磁盘为只读。请将它设为可写后重启 Quorate。${otherFolder}`,
    otherKind: (path) => `${path} 的文件类型不对，或是循环链接。请将它移走后重启 Quorate。${otherFolder}`,
    tooManyFiles: (path) =>
      `打开的文件过多，Quorate 无法使用 ${path}。请关闭不需要的程序，或调高“ulimit -n”，然后重启 Quorate。`,
    leadsNowhere: (path) =>
      `无法创建或找到 ${path}：路径中的链接已失效，或所在文件夹已被删除。请修复后重启 Quorate。${otherFolder}`,
    systemSays: (path, detail) =>
      `Quorate 无法使用 ${path}，系统提示“${detail}”。请修复后重启 Quorate。${otherFolder}`,
    noPage: (folder) => `${folder} 中没有窗口的页面文件。请重新安装 Quorate。`,
  },

  answers: {
    fileNotRead: '无法读取文件。',
    otherName: '此服务器不使用该名称。',
    onlyGet: '只允许 GET 请求。',
    webSocket: '此处只提供 WebSocket。',
    nothing: '未找到。',
  },
} satisfies Translation<typeof en>;
