import type { ResourceState } from '@shared/contract/playground';

/** What a lock or an election protects: a counter outside etcd, such as a row in a database. */
export class Resource {
  state: ResourceState = { counter: 0, accepted: 0, refused: 0, stale: 0, newest: '0', checksTokens: true };

  /** A read counts for the newest token, too. Else an old holder could write between the new holder's read and its write. */
  read(token: bigint): number {
    if (token > BigInt(this.state.newest)) this.state = { ...this.state, newest: String(token) };
    return this.state.counter;
  }

  /** Returns what became of a write with an old token; null for any other. */
  write(token: bigint, counter: number): 'fenced' | 'damages' | null {
    const { accepted, refused, stale, newest, checksTokens } = this.state;
    const isOld = token < BigInt(newest);
    if (isOld && checksTokens) {
      this.state = { ...this.state, refused: refused + 1 };
      return 'fenced';
    }
    this.state = { ...this.state, counter, accepted: accepted + 1, stale: stale + Number(isOld) };
    return isOld ? 'damages' : null;
  }

  fence(checksTokens: boolean): void {
    this.state = { ...this.state, checksTokens };
  }
}
