import type { Phase } from '@shared/contract/timeline';
import type { Translation } from '@shared/language';
import { notes } from '@shared/story/zh-CN-notes';
import type * as en from './en-drill';
import { wording } from './zh-CN-story';

const answer = (isAnswered: boolean) => (isAnswered ? '有响应' : '无响应');

const phases: Readonly<Record<Phase, string>> = {
  down: '离线',
  paused: '已暂停',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-candidate',
  leader: 'Leader',
  starting: '启动中',
  learner: 'Learner',
  unknown: '未知',
  follower: 'Follower',
};

export const drill = {
  summary: {
    held: '所有保证均成立。',
    unexpected: '演练未按计划进行。',
    broken: '有保证被违反。',
    undecided: '部分保证无法判定。',
  },
  about: ({ nodes, etcd, startedAt }) =>
    `${nodes} 个 etcd ${etcd} 节点，开始于 ${startedAt.slice(0, 19).replace('T', ' ')} UTC。`,
  changedTo: (nodes, etcd) => `演练期间，集群变为 ${nodes} 个 etcd ${etcd} 节点。`,
  revokedHint: 'etcd 不会说明租约是过期还是被撤销。如果演练期间有人撤销了租约，那不是 etcd 的问题。',
  promiseTitles: ['保证', '结果', '检查数', '错误数'],
  promise: {
    script: '每个步骤都按计划进行',
    kept: '每个键都保有最后一次已确认的写入',
    order: '按修订版本检查，操作满足线性一致',
    search: '不依赖修订版本搜索，每个键满足线性一致',
    watch: 'Watch 按顺序收到每次写入，不重不漏',
    lease: '没有租约提前失效',
    lock: '锁从未同时有两个持有者',
  },
  outcome: { held: '成立', broken: '被违反', undecided: '无法判定' },
  failoverTitles: ['Leader', '发现耗时', '选出耗时', '首次写入耗时', '写入中断时长'],
  operationTitles: ['尝试的操作', '已确认', '失败', '其中结果未知', '丢失'],
  storyTitles: ['解说', '观察到的情况'],
  wording,
  stepTitles: ['步骤', '经过'],
  note: (note) => {
    if (note.kind === 'did') return notes.did[note.verb].replace('{nodes}', note.nodes.join('、'));
    if (note.kind === 'done') return notes.done[note.task];
    if (note.kind === 'expected') return `${note.isMet ? '' : '预期但未出现：'}${notes.expected[note.what]}`;
    return `在 ${note.node} 上（${note.running} 个节点运行中）：线性一致读${answer(note.linearizable)}，串行读${answer(note.serializable)}`;
  },
  span: ({ phase, term, isCutOff }) =>
    `${phases[phase]}${isCutOff ? '，已隔离' : ''}${term === null ? '' : ` · 任期 ${term}`}`,
  survives: '程序通过演练',
  writes: '写入',
  successes: '调用',
  failures: '失败',
} satisfies Translation<typeof en.drill>;
