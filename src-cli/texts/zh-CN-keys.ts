import type { Translation } from '@shared/language';
import type * as en from './en-keys';

const number = (count: number) => count.toLocaleString('zh-CN');
const counted = (count: number) => `${number(count)} 个键`;

const NOTATION = `A 和 B 各自可以是前缀或文件：
  /app/              选项所指集群中的前缀
  production:/app/   已保存的连接或本地集群中的前缀
  /app/@120          修订版本 120 时的前缀
  backup.db:/app/    快照文件中的前缀，只读
  app.jsonl, -       按扩展名识别的文件，或标准输入、标准输出
  file:dump          其他任意文件
  :app.json          其他任意前缀`;

export const keys = {
  help: {
    group: '键值：',
    export: '将某个前缀下的键导出到文件',
    prefix: '键的前缀；"" 表示所有键；FILE.db:PREFIX 表示快照中的键',
    output: '要写入的文件（默认：标准输出）',
    exportFormat: 'quorate、yaml、json、etcdctl-json、script 或 csv（默认：按扩展名判断，否则为 quorate）',
    revision: '读取该修订版本时的键',
    secrets: '如何处理含敏感信息的值（默认：询问）',
    separator: '嵌套 YAML 或 JSON 中各级名称的分隔符（默认：/）',
    exportExamples: `示例：
  quorate export /app/ -o app.jsonl
  quorate export "" --secrets include | gzip > all.jsonl.gz`,
    import: '将文件中的键导入集群',
    file: '文件，“-”表示标准输入',
    to: '将键放到此前缀下，替换导出时的前缀',
    from: '只取文件中以此开头的键，并将其视为导出时的前缀',
    importFormat: '文件格式，如 yaml、csv 或 env（默认：自动识别）',
    prune: '同时删除目标前缀下来源中没有的键',
    dryRun: '只列出将要发生的变更，不写入',
    yes: '不询问，直接写入；没有终端时必须指定',
    importExamples: `示例：
  quorate import app.jsonl --dry-run
  quorate import .env --prefix /app/env/ --prune --yes

中断后再次运行同一命令即可，只会写入缺少的部分。`,
    diff: '比较两个前缀、修订版本或文件；有差异时退出码为 1',
    before: '旧的一方',
    after: '新的一方',
    keysOnly: '只列出键，不显示值',
    showSecrets: '同时显示敏感信息',
    diffExamples: `${NOTATION}

示例：
  quorate diff staging:/app/ production:/app/
  quorate diff /app/@120 /app/`,
    copy: '在前缀、集群和文件之间复制键',
    source: '来源',
    target: '目标',
    copyExamples: `${NOTATION}

示例：
  quorate copy staging:/app/ production:/app/ --dry-run
  quorate copy /app/@120 /app/ --prune

中断后再次运行同一命令即可，只会写入缺少的部分。`,
  },

  badEscape: (found) => `前缀中的“${found}”不是有效的转义。`,
  badEscapeNext: '反斜杠请写作 \\\\，任意字节请写作 \\xNN。',
  badRevision: (typed) => `“${typed}”不是修订版本。`,
  badRevisionNext: '修订版本是从 1 开始的整数。',
  badFormat: (typed) => `此操作不支持格式“${typed}”。`,
  formats: (names) => `请用 --format 指定以下格式之一：${names.join('、')}。`,
  unrecognised: (name) => `无法识别“${name}”的格式。`,
  ambiguous: (typed) => `“${typed}”既可能是前缀，也可能是同名文件。`,
  ambiguousNext: (typed) => `前缀请写作“:${typed}”，文件请写作“file:${typed}”。`,
  isSnapshot: (name) => `“${name}”是快照，不是键值文件。`,
  isSnapshotNext: (name) => `请指定其中的前缀，例如“quorate copy ${name}:/app/ /app/”。`,
  snapshotTarget: (name) => `无法写入快照“${name}”。`,
  noFile: (path) => `文件“${path}”不存在。`,
  isFolder: (path) => `“${path}”是文件夹。`,
  nameAFile: '请指定文件，或用“-”表示管道。',
  nothingPiped: '没有来自管道的输入。',
  stdin: 'stdin',
  stdinTwice: '只能有一方是标准输入。',
  twoFiles: '来源和目标都是文件。',
  twoFilesNext: '请先将一个导入集群，再从集群导出另一个。',
  pastTarget: '无法写入历史修订版本。',
  pastTargetNext: '请去掉目标的修订版本。前缀中的 @ 请写作 \\x40。',
  notForFile: (flag) => `目标是文件时不能使用 ${flag}。`,
  pruneWhere: (name) => `“${name}”未指定前缀，--prune 会删除集群中的其他所有键。`,
  relative: (name) => `“${name}”未说明其中的键属于哪个前缀。`,
  fromWhere: (name, prefix) => `“${name}”含有“${prefix}”之外的键，且未说明导出时的前缀。`,
  fromNext: (folder) =>
    `请指定要替换的前缀，例如“--from ${folder || '/app/'}”。如需保留完整键名，请指定 --from ""。`,
  prefixNext: '请用 --prefix 指定前缀。如果没有前缀，请指定 --prefix ""。',
  place: (cluster, prefix) => (prefix === '' ? cluster : `${cluster}:${prefix}`),

  reading: (name) => `正在读取 ${name}…`,
  comparing: (read) => `正在比较… ${counted(read)}`,
  partial: '该用户只能读取其中部分键，其余的已跳过。',

  lookingForSecrets: '正在查找敏感信息…',
  hasSecret: (key) => `部分值含有敏感信息，例如 ${key} 的值。`,
  secretsNext: '请指定 --secrets include 或 --secrets mask。脱敏后的文件无法导入。',
  askSecrets: '是否包含敏感信息？否则将脱敏，且文件无法再导入。[y/N] ',
  exported: (count, revision, name) =>
    `已导出修订版本 ${revision} 的 ${counted(count)}${name === null ? '' : `到 ${name}`}。`,
  masked: (count) => `已对 ${counted(count)}脱敏，因此该文件无法导入。`,
  exportCancelled: '导出已取消，未写入文件。',

  counts: ({ added, changed, removed, equal }) =>
    `新增 ${number(added)}，修改 ${number(changed)}，删除 ${number(removed)}，相同 ${number(equal)}`,
  binary: (size) => `（${size}，非文本）`,
  hiddenDifference: '（敏感信息不同；可用 --show-secrets 显示）',
  binaryDifference: '（非文本字节不同；可用 --json 显示）',

  more: (count) => `…另有 ${number(count)} 个；可用 --dry-run 列出全部`,
  inOneTransaction: '将以单个事务写入。',
  inBatches: (batches) => `将分 ${number(batches)} 批写入，读取方可能看到中间状态。`,
  askToWrite: (count, place) => `将 ${counted(count)}写入 ${place}？[y/N] `,
  needsYes: '没有可供确认的终端，因此未写入任何内容。',
  needsYesNext: '请加上 --yes 以写入，或加上 --dry-run 查看变更。',
  declined: '未写入任何内容。',
  nothingToWrite: (place) => `${place} 无需更改。`,
  written: (count, place) => `已将 ${counted(count)}写入 ${place}。`,
  leftAlone: (count, first) => `已跳过期间发生变化的 ${counted(count)}，例如 ${first}。`,
  stopped: (done, total) => `已停止。共 ${counted(total)}，至少已写入 ${number(done)} 个。`,
  goOn: '再次运行同一命令即可继续，只会写入缺少的部分。',
  isYes: (answer) => /^(y|yes|是)$/i.test(answer.trim()),
} satisfies Translation<typeof en.keys>;
