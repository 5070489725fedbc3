import type { MemberSpace } from '@shared/contract/storage';

/** A stretch of a member's bar. */
export interface Part {
  readonly kind: 'live' | 'history' | 'inUse' | 'free' | 'room';
  readonly bytes: number;
  readonly isEstimate: boolean;
}

/** The parts add up to the quota, or to the size if that is larger. Without `liveBytes`, live data and history are one part. */
export function partsOf({ size, inUse, quota }: MemberSpace, liveBytes: number | null): Part[] {
  const exact = (kind: Part['kind'], bytes: number) => ({ kind, bytes, isEstimate: false });
  const live = liveBytes === null ? null : Math.min(liveBytes, inUse);
  const used: Part[] =
    live === null
      ? [exact('inUse', inUse)]
      : [
          { kind: 'live', bytes: live, isEstimate: true },
          { kind: 'history', bytes: inUse - live, isEstimate: true },
        ];
  return [
    ...used,
    exact('free', size - inUse),
    ...(quota === null ? [] : [exact('room', Math.max(0, quota - size))]),
  ];
}
