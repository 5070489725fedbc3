import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import { type DrillScript, drillScript, type DrillStep } from '@shared/contract/drill-script';
import type { DrillReading } from '@shared/contract/drills';
import { MAX_NODES } from '@shared/contract/local';
import * as v from 'valibot';
import { errorText } from '../base/failure';

/** The parser's time grows with the square of these. The longest drill has about 5,000 tokens. */
const [MAX_TOKENS, MAX_ALIASES] = [6500, 20];
/** Levels of nesting. A drill has fewer than ten. */
const MAX_DEPTH = 50;
/** With all repeats. Each action leaves notes in the run's live state. */
const MAX_ACTIONS = 2000;

/** Reads a drill's YAML, or says what is wrong and where. Loads the parser at the first call. */
export async function readDrill(yaml: string): Promise<DrillReading> {
  const { CST, Lexer, parseDocument } = await import('yaml');
  const { tooDeepAt } = await import('@shared/values/yaml-depth');
  const { MAX_PROBLEMS, placeIn, problemOf } = await import('../base/yaml-problems');
  const unreadable = (detail: string, at: readonly number[]): DrillReading => ({
    script: null,
    problems: [{ kind: 'syntax', field: '', detail, ...placeIn(yaml, at) }],
  });
  const tooMuch = (kind: YamlProblem['kind'], detail = ''): DrillReading => ({
    script: null,
    problems: [{ kind, field: '', detail, ...placeIn(yaml, []) }],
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
      const problem = problemOf(issue, document, yaml);
      return { ...problem, kind: kindOf(problem, issue) };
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

/** What has words of its own in a drill. */
function kindOf({ kind, field }: YamlProblem, { type }: v.BaseIssue<unknown>): YamlProblem['kind'] {
  if (kind === 'unknown' || kind === 'missing' || type === 'max_length') return kind;
  if (field === 'do') return type === 'entries' || type === 'array' ? 'one-action' : 'action';
  if (field === 'repeat') return 'repeat';
  return field === '' ? 'not-a-drill' : kind;
}
