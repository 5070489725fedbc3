import type { CompactionGain, Growth, MemberSpace, StorageState } from '@shared/contract/storage';
import { freedAt } from '@shared/etcd/compaction';
import { defragmentOrder, gainOf } from '@shared/etcd/space';
import { inTurn } from '../../i18n/list';
import { t } from '../../i18n/text';
import { roughTime } from '../../jobs/words';
import { namesOf } from '../../members/alarms';
import { formatNumber, formatBytes } from '../../words/format';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** How fast a database grows, and when it is full. */
export function growthText(growth: Growth | null): string {
  if (!growth) return t('storage.growth.waiting');
  const { bytesPerHour, overMs, fullInMs } = growth;
  const span = roughTime(overMs - (overMs % MINUTE_MS));
  if (bytesPerHour === 0) return t('storage.growth.none', { span });
  const rate = t('storage.growth.rate', { rate: formatBytes(bytesPerHour), span });
  if (!fullInMs) return rate;
  const days = Math.floor(fullInMs / DAY_MS);
  const time = days >= 2 ? t('storage.growth.days', {}, days) : roughTime(fullInMs);
  return inTurn([rate, days > 365 ? t('storage.growth.far') : t('storage.growth.full', { time })]);
}

/** Which revisions a compaction at `point` discards. */
export function lossText(oldest: bigint, point: bigint): string {
  const named = { first: formatNumber(oldest), last: formatNumber(point - 1n) };
  return t('storage.compact.lost', named, point - oldest === 1n ? 1 : 2);
}

/** What a compaction at `point` frees, and whether most of the history would stay. */
export function freedText(gains: readonly CompactionGain[], point: bigint): string {
  const { freed, left } = freedAt(gains, point);
  return inTurn([
    freed === 0
      ? t('storage.compact.freesNothing')
      : t('storage.compact.frees', { size: formatBytes(freed) }),
    ...(left > freed ? [t('storage.compact.keepLess', { size: formatBytes(freed + left) })] : []),
  ]);
}

/** What a defragmentation of these members releases. Less than a tenth of their size counts as little. */
export function gainText(members: readonly MemberSpace[]): string {
  const gain = gainOf(members);
  const isLittle = 10 * gain < members.reduce((sum, { size }) => sum + size, 0);
  return inTurn([
    t('storage.defragment.gain', { gain: formatBytes(gain) }),
    ...(isLittle ? [t('storage.defragment.little')] : []),
  ]);
}

/** What a defragmentation does to the cluster, and whom it leaves out. */
export function defragmentNotes({ members, unreached, hindrance }: StorageState): string[] {
  const learners = members.filter(({ isLearner }) => isLearner);
  const isAlone = defragmentOrder(members).length === 1 && unreached.length === 0 && !hindrance;
  const others = unreached.map((name) => ({ name }));
  return [
    t(isAlone ? 'storage.defragment.alone' : 'storage.defragment.how'),
    ...(learners.length > 0 ? [t('storage.defragment.learners', { members: namesOf(learners) })] : []),
    ...(others.length > 0 ? [t('storage.defragment.unreached', { members: namesOf(others) })] : []),
  ];
}
