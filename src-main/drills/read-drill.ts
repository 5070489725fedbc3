import { type DrillScript, drillScript, type DrillStep } from '@shared/contract/drill-script';
import type { DrillProblem, DrillReading } from '@shared/contract/drills';
import { MAX_NODES } from '@shared/contract/local';
import * as v from 'valibot';
import { errorText } from '../base/failure';

const MAX_PROBLEMS = 20;
/** The parser's time grows with the square of these. The longest drill has about 5,000 tokens. */
const [MAX_TOKENS, MAX_ALIASES] = [6500, 20];
/** Levels of nesting. A drill has fewer than ten. */
const MAX_DEPTH = 50;
/** With all repeats. Each action leaves notes in the run's live state. */
const MAX_ACTIONS = 2000;

/** Reads a drill's YAML, or says what is wrong and where. Loads the parser at the first call. */
export async function readDrill(yaml: string): Promise<DrillReading> {
  const { CST, isNode, Lexer, parseDocument } = await import('yaml');
  const { tooDeepAt } = await import('@shared/values/yaml-depth');
  const placed = ([from = 0, to = from]: readonly number[]) => ({
    from: Math.min(from, yaml.length),
    to: Math.min(to, yaml.length),
    line: yaml.slice(0, from).split('\n').length,
  });
  const unreadable = (detail: string, at: readonly number[]): DrillReading => ({
    script: null,
    problems: [{ kind: 'syntax', field: '', detail, ...placed(at) }],
  });
  const tooMuch = (kind: DrillProblem['kind'], detail = ''): DrillReading => ({
    script: null,
    problems: [{ kind, field: '', detail, ...placed([]) }],
  });
  try {
    const tokens = [...new Lexer().lex(yaml)].filter((token) => token !== CST.SCALAR && token.trim() !== '');
    const aliases = tokens.filter((token) => token.startsWith('*'));
    if (tokens.length > MAX_TOKENS || aliases.length > MAX_ALIASES || tooDeepAt(yaml, MAX_DEPTH) !== null)
      return tooMuch('too-complex');
    const document = parseDocument(yaml, {
      prettyErrors: false,
      uniqueKeys: true,
      stringKeys: true,
      logLevel: 'error',
    });
    const [error] = document.errors;
    if (error) return unreadable(error.message, error.pos);
    const { success, output, issues } = v.safeParse(drillScript, document.toJS() ?? {}, {
      abortPipeEarly: true,
    });
    if (success && actionsIn(output) > MAX_ACTIONS) return tooMuch('too-many-actions', String(MAX_ACTIONS));
    if (success) return { script: output, problems: [] };
    const problems = issues.slice(0, MAX_PROBLEMS).map((issue) => {
      const path = issue.path?.map(({ key }) => key) ?? [];
      const [own, around] = [path, path.slice(0, -1)].map((keys) => {
        const node: unknown = document.getIn(keys, true);
        return isNode(node) ? node.range : null;
      });
      const field = path.findLast((key) => typeof key === 'string') ?? '';
      return {
        kind: kindOf(issue, field),
        field,
        detail: detailOf(issue),
        ...placed(own ?? around?.slice(0, 1) ?? []),
      };
    });
    return { script: null, problems };
  } catch (error) {
    // Aliases that multiply, or that lead nowhere.
    return unreadable(errorText(error), []);
  }
}

function actionsIn({ steps }: DrillScript): number {
  const times = ({ repeat }: DrillStep) => (repeat === 'per-follower' ? MAX_NODES - 1 : repeat);
  return steps.reduce((sum, step) => sum + step.do.length * times(step), 0);
}

/** By the type of valibot's issue. */
const KINDS: Readonly<Partial<Record<string, DrillProblem['kind']>>> = {
  picklist: 'choice',
  min_value: 'min',
  max_value: 'max',
  number: 'whole',
  integer: 'whole',
  boolean: 'boolean',
  string: 'text',
  array: 'list',
  strict_object: 'fields',
  min_length: 'empty',
};

function kindOf({ type, expected, input }: v.BaseIssue<unknown>, field: string): DrillProblem['kind'] {
  if (expected === 'never') return 'unknown';
  if (input === undefined) return 'missing';
  if (type === 'max_length') return typeof input === 'string' ? 'too-long' : 'too-many';
  if (field === 'do') return type === 'entries' || type === 'array' ? 'one-action' : 'action';
  if (field === 'repeat') return 'repeat';
  if (field === '') return 'not-a-drill';
  return KINDS[type] ?? 'value';
}

/** The limit, or the words to choose from. */
function detailOf({ requirement, expected }: v.BaseIssue<unknown>): string {
  if (typeof requirement === 'number') return String(requirement);
  return (expected ?? '')
    .replace(/[()"]/g, '')
    .replaceAll(' | ', ', ')
    .replace(/n1, .*, n9/, 'n1…n9');
}
