import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import { tooDeepAt } from '@shared/values/yaml-depth';
import * as v from 'valibot';
import { type Document, isScalar, parseDocument, Scalar, visit } from 'yaml';
import { errorText } from '../base/failure';
import { MAX_PROBLEMS, placeIn, problemOf, rangeAt } from '../base/yaml-problems';
import { clusterFileSchema, type WrittenFile } from './schema';

/** Levels of nesting. A cluster file has fewer than ten. */
const MAX_DEPTH = 50;

export type FieldPath = readonly (string | number)[];

/** Notes a problem of the field at `path`. */
export type Report = (kind: YamlProblem['kind'], path: FieldPath, detail?: string) => void;

/** `written` is null when the text does not have the fields of a cluster file. `report` adds to `problems`. */
export interface Parsed {
  readonly written: WrittenFile | null;
  readonly problems: readonly YamlProblem[];
  readonly report: Report;
}

/** Reads the YAML of a cluster file, and checks each field by itself. */
export function parseClusterFile(yaml: string): Parsed {
  const problems: YamlProblem[] = [];
  const note = (kind: YamlProblem['kind'], range: readonly number[], detail = '', field = '') => {
    if (problems.length < MAX_PROBLEMS) problems.push({ kind, field, detail, ...placeIn(yaml, range) });
  };
  const deepAt = tooDeepAt(yaml, MAX_DEPTH);
  // The library's check for repeated names takes quadratic time.
  const document = parseDocument(deepAt === null ? yaml : '', {
    schema: 'failsafe',
    resolveKnownTags: false,
    merge: true,
    uniqueKeys: false,
    stringKeys: true,
    prettyErrors: false,
    logLevel: 'error',
  });
  const report: Report = (kind, path, detail) => {
    if (problems.length < MAX_PROBLEMS) note(kind, rangeAt(document, path), detail, String(path.at(-1)));
  };
  const refused = { written: null, problems, report };

  const [error] = document.errors;
  if (deepAt !== null) note('too-deep', [deepAt]);
  else if (error) note(error.code === 'MULTIPLE_DOCS' ? 'documents' : 'syntax', error.pos, error.message);
  else checkNodes(document, yaml, note);
  if (problems.length > 0) return refused;

  let content: unknown;
  try {
    content = document.toJS();
  } catch (thrown) {
    // Aliases that multiply, or a merge of something that is not a map.
    note('syntax', [], errorText(thrown));
    return refused;
  }
  const { success, output, issues } = v.safeParse(clusterFileSchema, content, { abortPipeEarly: true });
  if (success) return { written: output, problems, report };
  for (const issue of issues.slice(0, MAX_PROBLEMS)) {
    const problem = problemOf(issue, document, yaml);
    problems.push(issue.path ? problem : { ...problem, kind: 'not-a-cluster' });
  }
  return refused;
}

type Note = (kind: YamlProblem['kind'], range: readonly number[], detail?: string, field?: string) => void;

/** Finds what would be lost without a word: a repeated name, and a tag. Gives a name without a value the empty text. */
function checkNodes(document: Document, yaml: string, note: Note): void {
  for (const { code, pos } of document.warnings)
    if (code === 'TAG_RESOLVE_FAILED') note('tag', pos, yaml.slice(...pos));
  const anchors = new Set<string>();
  visit(document, {
    Alias(_, { source, range }) {
      if (!anchors.has(source)) note('alias', range ?? [], source);
    },
    Value(_, node) {
      if (node.anchor) anchors.add(node.anchor);
    },
  });
  visit(document, {
    Map(_, map) {
      const seen = new Map<unknown, readonly number[]>();
      for (const pair of map.items) {
        pair.value ??= new Scalar('');
        if (!isScalar(pair.key)) continue;
        const [name, range] = [pair.key.value, pair.key.range ?? []];
        const first = seen.get(name);
        if (name === '') note('empty-name', range);
        else if (first) {
          note('duplicate', range, String(placeIn(yaml, first).line), String(name));
          return;
        }
        seen.set(name, range);
      }
    },
  });
}
