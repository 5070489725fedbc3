import { Ban, CircleDot, Crown, Hourglass, Lock, Pause, Power, Unplug } from '@lucide/vue';
import type { PlayClient } from '@shared/contract/playground';
import type { Component } from 'vue';
import { t } from '../../../i18n/text';

/** `ink` and `border` are classes, in the colours that the ring has for the same states. */
interface ClientLook {
  readonly icon: Component;
  readonly ink: string;
  readonly border: string;
  readonly text: string;
  /** What it believes that is no longer true; null for nothing. */
  readonly mistake: string | null;
}

/** A client's state as a word and a colour. */
export function lookOf({
  role,
  condition,
  belief: { phase, isInTouch, refusal },
  isKeyGone,
  pid,
}: PlayClient): ClientLook {
  const holder = role === 'worker' ? role : 'candidate';
  const mistake =
    phase === 'holding' && isKeyGone && pid !== null ? t(`playground.mistaken.${holder}`) : null;
  if (condition !== 'running') {
    const said = { text: t(`playground.condition.${condition}`), mistake };
    if (condition === 'paused') return { ...said, icon: Pause, ink: 'text-paused', border: 'border-paused' };
    if (condition === 'cut-off')
      return { ...said, icon: Unplug, ink: 'text-cutoff', border: 'border-cutoff' };
    return condition === 'killed' || condition === 'crashed'
      ? { ...said, icon: Power, ink: 'text-down', border: 'border-dashed border-down' }
      : { ...said, icon: Power, ink: 'text-ink-muted', border: 'border-dashed border-stroke' };
  }
  if (phase === 'holding')
    return {
      icon: role === 'worker' ? Lock : Crown,
      ink: 'text-leader',
      border: 'border-leader-line ring-1 ring-leader-line',
      text: t(`playground.holding.${holder}`),
      mistake,
    };
  const plain = { border: 'border-line-strong', text: t(`playground.phase.${phase}`), mistake };
  if (refusal) return { ...plain, icon: Ban, ink: 'text-danger', text: t('playground.refused') };
  if (!isInTouch && phase !== 'connecting')
    return { ...plain, icon: Hourglass, ink: 'text-warn', text: t('playground.outOfTouch') };
  return phase === 'registered' || phase === 'watching'
    ? { ...plain, icon: CircleDot, ink: 'text-follower' }
    : { ...plain, icon: Hourglass, ink: 'text-ink-muted' };
}
