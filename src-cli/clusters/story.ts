import type { Cluster } from '@shared/contract/local';
import { losingNodes } from '@shared/local/losing-data';
import { isAlive, isDownOnPurpose } from '@shared/local/running';
import { explanationOf } from '../../src-renderer/areas/local/node/node-text';
import { storyWords } from '../../src-renderer/areas/local/story-words';
import { failureSentence } from '../../src-renderer/i18n/failure-text';
import { formatList, inTurn } from '../../src-renderer/i18n/list';
import { t } from '../../src-renderer/i18n/text';
import { headlineWords } from '../../src-renderer/words/headline';
import { texts } from '../texts/index';
import type { Observed } from './settle';

/** What the window says above the ring of a local cluster, and why nodes have failed. */
export function storyOf({ cluster, report }: Observed, isNews = false): string[] {
  const { headline } = report.health;
  const losing = formatList(losingNodes(cluster.nodes));
  return [
    // The window's words for it ask the user to select a node.
    headline.kind === 'fallen' ? texts.clusters.fallen : headlineWords(headline, isNews).text,
    ...storyWords(cluster, report).map(({ text }) => text),
    ...(losing ? [t('local.losingData.title', { nodes: losing })] : []),
    ...failedNodes(cluster).map((node) => `${node.name}: ${whyFailed(node, cluster)}`),
  ];
}

/** The members that are down although nobody stopped or killed them. */
export function failedNodes({ nodes }: Cluster): Cluster['nodes'] {
  return nodes.filter((node) => !isAlive(node) && !node.isRemoved && !isDownOnPurpose(node.state));
}

function whyFailed({ state }: Cluster['nodes'][number], { nodes }: Cluster): string {
  const { what, trouble, failure } = explanationOf(state, nodes.length);
  return inTurn([
    t(what.key, what.named),
    ...(failure ? [failureSentence(failure)] : []),
    ...(trouble ? [t(`local.trouble.${trouble.kind}.what`), t(trouble.next)] : []),
  ]);
}
