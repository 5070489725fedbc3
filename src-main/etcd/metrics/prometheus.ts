export type Labels = Readonly<Record<string, string>>;

/** One line of Prometheus' text format. */
export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

/** Samples by the name on their lines. A histogram's buckets are under `NAME_bucket`. */
export type Samples = ReadonlyMap<string, readonly Sample[]>;

/** A name, labels, a value and perhaps a timestamp. Only a label's value can hold a brace, so the last one ends the labels. */
const LINE = /^([a-zA-Z_:][\w:]*)[ \t]*(?:\{(.*)\}[ \t]*|[ \t])(\S+)(?:[ \t]+-?\d+)?[ \t]*$/gm;
const LABEL = /(\w+)\s*=\s*"((?:[^"\\]|\\.)*)"/g;

/** Reads Prometheus' text format. It skips comments, lines that it cannot read, and the samples that `keeps` refuses. */
export function parseSamples(
  text: string,
  keeps: (name: string, value: number) => boolean = () => true,
): Samples {
  const samples = new Map<string, Sample[]>();
  for (const [, name = '', labels = '', written = ''] of text.matchAll(LINE)) {
    const value = parseNumber(written);
    if ((Number.isNaN(value) && written !== 'NaN') || !keeps(name, value)) continue;
    const sample = { labels: parseLabels(copyOf(labels)), value };
    const known = samples.get(name);
    if (known) known.push(sample);
    else samples.set(copyOf(name), [sample]);
  }
  return samples;
}

/** A value, or a bucket's bound. */
export function parseNumber(text: string): number {
  return Number(text.replace(/Inf$/, 'Infinity'));
}

function parseLabels(text: string): Labels {
  const unescaped = (value: string) =>
    value.replace(/\\(.)/g, (_, next: string) => (next === 'n' ? '\n' : next));
  return Object.fromEntries(
    [...text.matchAll(LABEL)].map(([, name = '', value = '']) => [name, unescaped(value)]),
  );
}

/** In V8, a part of a string keeps the whole string in memory. */
function copyOf(part: string): string {
  return Buffer.from(part).toString();
}
