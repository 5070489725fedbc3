import { MAX_NAME_LENGTH } from '@shared/contract/local';

/** A free name for the clone of a connection or file, such as `prod-clone` or `prod-clone-2`. */
export function cloneName(original: string, taken: readonly string[]): string {
  const stem = original.replace(/\.db$/i, '').replaceAll(/[/\\]+/g, '-');
  const used = new Set(taken.map((name) => name.toLowerCase()));
  for (let number = 1; ; number++) {
    const ending = number === 1 ? '-clone' : `-clone-${number}`;
    const name = stem.slice(0, MAX_NAME_LENGTH - ending.length).replace(/\p{Cs}$/u, '') + ending;
    if (!used.has(name.toLowerCase())) return name;
  }
}
