import { isDeepStrictEqual } from 'node:util';
import { type AttachedKey, LEASE_KEY_BYTES, type UncountedKeys } from '@shared/contract/leases';
import { hexId } from '../etcd/ids';
import { type Asked, type Expiry, narrowed } from './expiry';
import { AGAIN_MS, type PollState, countWait } from './schedule';

/** What is known about one lease. Instants are on the engine's clock, in milliseconds. */
export class TrackedLease implements PollState {
  /** 16 digits, as etcdctl prints it. */
  readonly digits: string;
  askedAt: number | null = null;
  expiry: Expiry | null = null;
  /** Seconds. */
  grantedTtl: number | null = null;
  keys: number | UncountedKeys | null = null;
  firstKey: AttachedKey | null = null;
  /** When the last listing that had it was requested. */
  listedAt = -Infinity;
  isGone = false;
  overdueAnswers = 0;
  /** When to count its keys next, if it is in view then. */
  countAt = -Infinity;

  constructor(
    readonly id: bigint,
    /** When etcd last confirmed that it exists. */
    public heardAt: number,
  ) {
    this.digits = hexId(id).padStart(16, '0');
  }

  /** Applies etcd's answer. Returns whether it is the first one, or shows a renewal. */
  hear({ askedAt, answeredAt }: Asked, expiry: Expiry, grantedTtl: number | null): boolean {
    const grantedBefore = this.grantedTtl;
    this.askedAt = askedAt;
    this.heardAt = answeredAt;
    this.overdueAnswers = expiry.earliest < askedAt ? this.overdueAnswers + 1 : 0;
    this.expiry = narrowed(this.expiry, expiry);
    this.grantedTtl = grantedTtl ?? grantedBefore;
    // A narrower estimate moves the end by about half a second at most, which is not worth a redraw.
    return this.expiry === expiry || this.grantedTtl !== grantedBefore;
  }

  /** The request of `askedAt` failed. Its keys are counted later, or it would be asked for again at once. */
  missAnswer(askedAt: number): void {
    this.countAt = Math.max(this.countAt, askedAt + AGAIN_MS);
  }

  /** Applies the attached keys, which come unordered. Returns whether the change is visible. */
  hearKeys(keys: readonly Uint8Array[] | UncountedKeys, { askedAt, answeredAt }: Asked): boolean {
    const before = [this.keys, this.firstKey];
    this.keys = typeof keys === 'string' ? keys : keys.length;
    this.firstKey = typeof keys === 'string' || keys.length === 0 ? null : shownKey(keys.reduce(lower));
    // A client writes its keys just after the grant, so the first count may have come too soon.
    this.countAt =
      askedAt + (this.keys === 0 && before[0] === null ? AGAIN_MS : countWait(keys, answeredAt - askedAt));
    return !isDeepStrictEqual(before, [this.keys, this.firstKey]);
  }

  /** Nobody asks for it any more, so a renewal would go unnoticed. The granted TTL is kept. */
  forgetEnd(): void {
    this.askedAt = null;
    this.expiry = null;
  }
}

/** A key as a window gets it. A copy, so that it does not keep etcd's whole answer in memory. */
export function shownKey(key: Uint8Array): AttachedKey {
  return { key: new Uint8Array(key.subarray(0, LEASE_KEY_BYTES)), size: key.length };
}

function lower(some: Uint8Array, other: Uint8Array): Uint8Array {
  return Buffer.compare(some, other) <= 0 ? some : other;
}
