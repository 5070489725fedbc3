import { CircleAlert, ShieldAlert, ShieldCheck, ShieldX } from '@lucide/vue';
import type { Cluster } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import { isRunning } from '@shared/local/running';
import { t } from '../../i18n/text';
import type { StoryLine } from '../../members/cluster-kind';
import { headlineLine } from '../../members/headline';
import { type StoryWords, storyWords } from './story-words';

const LOOKS = {
  held: { icon: ShieldCheck, tone: 'text-ok' },
  edge: { icon: ShieldAlert, tone: 'text-warn' },
  lost: { icon: ShieldX, tone: 'text-danger' },
  'none-up': { icon: ShieldX, tone: 'text-ink-faint' },
  warning: { icon: CircleAlert, tone: 'text-warn' },
  remark: { icon: null, tone: 'text-ink-muted' },
};

/** The headline of a local cluster and its `storyWords`, with their icons. See `headlineLine` for `isNews`. */
export function storyLines(
  cluster: Cluster,
  report: MembersReport | null,
  isNews = false,
): readonly StoryLine[] {
  if (!report) return isRunning(cluster) ? [headlineLine({ kind: 'asking' })] : [];
  return [headlineLine(report.health.headline, isNews), ...storyWords(cluster, report).map(lineOf)];
}

function lineOf({ kind, text }: StoryWords): StoryLine {
  const line = { ...LOOKS[kind], text };
  return kind === 'warning' || kind === 'remark' ? line : { ...line, hint: t('members.ring.quorumHint') };
}
