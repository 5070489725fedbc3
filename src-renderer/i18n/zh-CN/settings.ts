import type { Translation } from '@shared/language';
import type en from '../en/settings';

export default {
  title: '设置',
  notSaved: '请更新 Quorate 以使用这些设置。目前使用默认值，所做的更改只保留到 Quorate 关闭。',
  appearance: {
    title: '外观',
    theme: '主题',
    system: '跟随系统',
    light: '浅色',
    dark: '深色',
    size: '界面大小',
    percent: '{n}%',
  },
  language: { title: '语言', system: '自动' },
  refresh: {
    title: '成员状态',
    text: '多久查询一次每个健康成员的状态。成员无响应后，在这段时间再加几秒内，仍可能显示为健康。',
    label: '刷新间隔',
    invalid: '请输入 {min} 到 {max} 毫秒之间的整数。',
  },
  data: {
    title: '数据目录',
    text: '存放集群及其数据和日志、下载的版本，以及这些设置。',
    path: '路径',
  },
  about: {
    title: '关于 Quorate',
    text: 'etcd 桌面应用。其中的每个集群都由真实的 etcd 进程组成。',
    version: '版本',
    host: '运行方式',
    hosts: {
      desktop: '桌面应用',
      serve: '本地服务，通过浏览器访问',
      background: '后台进程',
    },
    platform: '系统',
    licence: '许可证',
  },
  updates: {
    check: '检查更新',
    newer: 'Quorate {version} 已发布。',
    open: '打开发布页面',
    results: {
      upToDate: '已是最新版本。',
      noRelease: '尚未发布任何版本。',
      noAddress: '此构建没有用于检查更新的地址。请到获取 Quorate 的地方查找更新。',
      unreadable: '服务器的响应中没有版本信息。请检查网络后重试。',
    },
  },
  noSecretStore: '系统的密钥存储不可用',
  noSecretStoreText: '输入的密码只保留到 Quorate 关闭。',
} satisfies Translation<typeof en>;
