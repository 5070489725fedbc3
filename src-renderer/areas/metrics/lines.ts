import { type ChartedMember, type Figure, FIGURES } from '@shared/contract/metrics';
import { colourOf } from '../../connection/colour';

/** One value for each time. null is a gap; a line passes over undefined, where nothing was measured. */
export type Values = (number | null | undefined)[];

/** A member with its history. */
export interface MemberLines {
  readonly key: string;
  readonly name: string;
  /** A CSS colour. */
  readonly colour: string;
  valuesOf(figure: Figure): Values;
}

/** Orange and red come last, because limits and faults have such colours. */
const COLOURS = ['indigo', 'teal', 'magenta', 'green', 'blue', 'grey', 'violet', 'cyan', 'orange'] as const;

export function linesOf({ key, name, points }: ChartedMember, index: number): MemberLines {
  // The copy begins at a multiple of four bytes.
  const floats = new Float32Array(new Uint8Array(points).buffer);
  const at = (row: number, figure: Figure) => floats[row * FIGURES.length + FIGURES.indexOf(figure)] ?? NaN;
  const read = (row: number, figure: Figure) => {
    if (!Number.isNaN(at(row, figure))) return at(row, figure);
    // etcd measures round trips less often than it is scraped.
    return figure === 'peerRoundTrip' && !Number.isNaN(at(row, 'requests')) ? undefined : null;
  };
  return {
    key,
    name,
    colour: colourOf(COLOURS[index % COLOURS.length] ?? 'grey'),
    valuesOf: (figure) =>
      Array.from({ length: floats.length / FIGURES.length }, (_, row) => read(row, figure)),
  };
}

/** The value that holds at an index; null in a gap. */
export function valueAt(values: Values, index: number): number | null {
  return values.findLast((value, at) => at <= index && value !== undefined) ?? null;
}
