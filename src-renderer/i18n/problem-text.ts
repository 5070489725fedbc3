import type { YamlProblem } from '@shared/contract/base/yaml-problem';
import { t } from './text';

/** What is wrong in a drill or a cluster file, with its line. */
export function problemText(problem: YamlProblem): string {
  return t(`yaml.problem.${problem.kind}`, problem);
}
