import type { Moment } from '@shared/contract/moments';
import type { Story } from '@shared/contract/stories';
import { cooldownMs } from '../base/scheduling/backoff';
import { eachInSlices } from '../base/scheduling/slices';
import type { Narrator } from '../raft/narrator';

/** Up to this many moments are retold without a break. A full timeline of 50,000 took 200 to 500 ms. */
const MAX_AT_ONCE = 2000;

export type CreateNarrator = () => Pick<Narrator, 'hear' | 'stories'>;

/** The stories of a timeline. A narrator needs its moments in order, so a late moment rebuilds all stories. */
export class Narration {
  #narrator: ReturnType<CreateNarrator>;
  /** How often the past has changed, and how many of those changes the narrator knows. */
  #changes = 0;
  #knownChanges = 0;
  /** The latest retelling in slices, until the rest after it is over. */
  #retelling: Promise<void> | null = null;

  /** `retold` is called when `soFar` may have newer stories. */
  constructor(
    private readonly moments: () => readonly Moment[],
    private readonly retold: () => void,
    private readonly createNarrator: CreateNarrator,
  ) {
    this.#narrator = createNarrator();
  }

  /** Takes a moment that comes after all others. */
  append(moment: Moment): void {
    if (!this.#isOutdated) this.#narrator.hear(moment);
  }

  /** Call it after any other change of the moments. */
  invalidate(): void {
    this.#changes++;
  }

  /** The stories of all moments. Blocks until they are told, so it is not for callers that ask again and again. */
  get all(): readonly Story[] {
    if (this.#isOutdated) {
      [this.#narrator, this.#knownChanges] = [this.createNarrator(), this.#changes];
      for (const moment of this.moments()) this.#narrator.hear(moment);
    }
    return this.#narrator.stories;
  }

  /** As `all`, but many moments are retold in slices. Until then it returns the previous stories. */
  get soFar(): readonly Story[] {
    if (this.moments().length <= MAX_AT_ONCE) return this.all;
    if (this.#isOutdated) this.#retelling ??= this.#retell();
    return this.#narrator.stories;
  }

  /** As `soFar`, but waits for those slices. Only during the rest that follows them can the stories lack late moments. */
  async recent(): Promise<readonly Story[]> {
    const before = this.soFar;
    return this.#retelling?.then(() => this.#narrator.stories) ?? before;
  }

  get #isOutdated(): boolean {
    return this.#knownChanges !== this.#changes;
  }

  async #retell(): Promise<void> {
    const [narrator, changes, startedAt] = [this.createNarrator(), this.#changes, performance.now()];
    const heard = [...this.moments()];
    await eachInSlices(undefined, heard, (moment) => narrator.hear(moment));
    setTimeout(() => this.#rested(), cooldownMs(performance.now() - startedAt)).unref();
    if (this.#knownChanges >= changes) return;
    [this.#narrator, this.#knownChanges] = [narrator, changes];
    for (const moment of this.moments().slice(heard.length)) this.append(moment);
    this.retold();
  }

  #rested(): void {
    this.#retelling = null;
    if (this.#isOutdated) this.retold();
  }
}
