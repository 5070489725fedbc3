import { MAX_NAME_LENGTH } from '@shared/contract/local';
import { Failure } from '../../base/failure';

/** The names that clusters have. People do not tell names apart that differ only in case. */
export class TakenNames {
  readonly #names: ReadonlySet<string>;

  /** A cluster whose record cannot be read may have no name. */
  constructor(clusters: Iterable<{ readonly name: string | null }>) {
    this.#names = new Set([...clusters].flatMap(({ name }) => (name === null ? [] : folded(name))));
  }

  has(name: string): boolean {
    return this.#names.has(folded(name));
  }

  /** Throws NAME_TAKEN. */
  refuse(name: string): void {
    if (this.has(name)) throw new Failure('NAME_TAKEN', { name });
  }

  /** The first free name of the form `STEM-NUMBER`. A long stem is cut. */
  numbered(stem: string, first = 1): string {
    for (let number = first; ; number++) {
      const name = `${stem.slice(0, MAX_NAME_LENGTH - `-${number}`.length).replace(/\p{Cs}$/u, '')}-${number}`;
      if (!this.has(name)) return name;
    }
  }
}

function folded(name: string): string {
  return name.trim().toLowerCase();
}
