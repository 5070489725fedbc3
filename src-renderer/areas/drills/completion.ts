import {
  drillAction,
  drillCluster,
  drillScript,
  drillStep,
  drillWorkload,
} from '@shared/contract/drill-script';

/** What may stand below each word. */
const below: ReadonlyMap<string, object> = new Map<string, object>([
  ['', drillScript.entries],
  ['cluster', drillCluster.entries],
  ['workload', drillWorkload.entries],
  ['steps', drillStep.entries],
  ['do', drillAction.entries],
]);

/** The words that a drill may have after a text, by its schema. Goes by indentation, so it works while the YAML is broken. */
export function wordsAfter(before: string): readonly string[] {
  const lines = before.split('\n');
  const [, indent, name] = /^([ -]*)(?:(\w[\w-]*): +)?$/.exec(lines.pop() ?? '') ?? [];
  if (indent === undefined) return [];
  if (name !== undefined) {
    const values = Object.entries(drillAction.entries).find(([verb]) => verb === name)?.[1].wrapped;
    return values && 'options' in values ? values.options : [];
  }
  const parent = lines
    .map((line) => /^([ -]*)(\w[\w-]*):/.exec(line))
    .findLast((match) => (match?.[1]?.length ?? Infinity) < indent.length);
  return Object.keys(below.get(parent?.[2] ?? '') ?? {}).map((word) => `${word}: `);
}
