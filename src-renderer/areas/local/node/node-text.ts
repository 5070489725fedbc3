import type { NodeState, Trouble } from '@shared/contract/nodes';
import type { FailureValue } from '@shared/contract/base/failures';
import { alarmIn } from '@shared/contract/members';
import type { Named, TextKey, TextsIn, Words } from '../../../i18n/text';
import { formatClock } from '../../../words/format';

/** A node's state in words: what happened, why and what to do, and the last lines of its log where it ended. */
export interface NodeExplanation {
  readonly what: Words;
  readonly trouble: {
    readonly kind: Trouble;
    readonly next: TextKey;
    /** The words of etcd that tell it; '' for none. */
    readonly detail: string;
    /** What came of asking its member. */
    readonly failure: FailureValue | null;
  } | null;
  readonly failure: FailureValue | null;
  /** What to do next, when neither `trouble` nor `failure` says it. */
  readonly next: Words | null;
  readonly tail: readonly string[];
}

/**
 * Turns the state of a node, in a cluster of `size`, into the text of the details. Times are local, to the second. `joins`:
 * whether it is joining now or has yet to join; null for a member.
 */
export function explanationOf(
  state: NodeState,
  size: number,
  joins: 'now' | 'later' | null = null,
): NodeExplanation {
  const what = (key: TextsIn<'local.detail.what'>, named: Named = {}): Words => ({
    key: `local.detail.what.${key}`,
    named,
  });
  const next = (key: TextsIn<'local.detail.next'>): Words => ({ key: `local.detail.next.${key}`, named: {} });
  const plain = { trouble: null, failure: null, next: null, tail: [] };
  const withoutData = next(size === 1 ? 'dataGoneAlone' : 'dataGone');
  switch (state.kind) {
    case 'stopped':
      if (state.isDataGone) return { ...plain, what: what('stoppedDataGone'), next: withoutData };
      if (joins === 'now') return { ...plain, what: what('joining') };
      return joins === 'later'
        ? { ...plain, what: what('notJoined'), next: next('notJoined') }
        : {
            ...plain,
            what: what(state.wasRestarting ? 'restartCutShort' : 'stopped'),
            next: next('stopped'),
          };
    case 'paused':
      return { ...plain, what: what('paused', { at: formatClock(state.since) }), next: next('paused') };
    case 'starting':
    case 'up':
    case 'stopping':
      return { ...plain, what: what(state.kind, { at: formatClock(state.since) }) };
    case 'unhealthy':
      return {
        ...plain,
        what: what('unhealthy'),
        trouble: { ...troubleOf(state.reason, size), failure: state.failure },
      };
    case 'exited': {
      const { how, code, at, reason, tail } = state;
      const told: Words = {
        key: `local.detail.what.exited.${how}`,
        named: { at: formatClock(at), code: String(code) },
      };
      // The missing data explains more than an unknown error does.
      return reason && !(state.isDataGone && reason.trouble === 'other')
        ? { ...plain, what: told, trouble: troubleOf(reason, size), tail }
        : { ...plain, what: told, next: state.isDataGone ? withoutData : next('exited'), tail };
    }
    case 'crashed': {
      const key = state.isDataGone ? 'dataGone' : state.byUs ? 'killed' : 'crashed';
      const told = what(key, { at: formatClock(state.at), signal: state.signal });
      // After a deliberate kill, the log has nothing to explain.
      return {
        ...plain,
        what: told,
        next: state.isDataGone ? withoutData : next(key),
        tail: state.byUs ? [] : state.tail,
      };
    }
    case 'failed':
      return { ...plain, what: what('failed', { at: formatClock(state.at) }), failure: state.failure };
  }
}

/** The explanation of a node that is no longer a member: starting it cannot bring it back. */
export function asRemoved(explanation: NodeExplanation): NodeExplanation {
  const trouble = 'removed-from-cluster';
  if (explanation.trouble?.kind === trouble) return explanation;
  // That failure's advice applies only to members.
  const failure = explanation.failure?.code === 'NODE_DATA_GONE' ? null : explanation.failure;
  return { ...explanation, failure, next: null, trouble: troubleOf({ trouble, detail: '' }, 0) };
}

function troubleOf({ trouble, detail }: { trouble: Trouble; detail: string }, size: number) {
  const next = (size === 1 ? alone[trouble] : undefined) ?? (`local.trouble.${trouble}.next` as const);
  // etcd's text has the member's ID in decimal. The alarm's banner has its name.
  return { kind: trouble, next, detail: alarmIn(detail) ? '' : detail, failure: null };
}

/** What to do about the trouble of a node that has no other members to get its data from. */
const alone: Readonly<Partial<Record<Trouble, TextKey>>> = {
  'data-corrupt': 'local.trouble.data-corrupt.nextAlone',
  'data-gone': 'local.trouble.data-gone.nextAlone',
};
