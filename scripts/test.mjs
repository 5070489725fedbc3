// npm test and npm run test:long: see CONTRIBUTING.md. Uses Node's own modules only, because it runs before anything
// is installed.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileTimes, outcomeOf, outcomesOf, planOf, summary, TIMES_FILE } from './checks/run.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { runMain, StepFailed } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

await runMain(async () => {
  checkNode();
  const { steps, scope } = planOf(process.argv.slice(2));
  await alone(root, () => dependencies(root));
  let told = false;
  // The running steps get the signal, too, and end; later ones do not start.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => (told = true));
  const outcomes = await outcomesOf(
    steps,
    (step, background) => outcomeOf(step, root, scope, background, () => told),
    () => told,
  );
  const times = fileTimes(outcomes);
  if (times.length > 0) {
    mkdirSync(dirname(join(root, TIMES_FILE)), { recursive: true });
    writeFileSync(join(root, TIMES_FILE), JSON.stringify(times, null, 2));
  }
  process.stdout.write(summary(outcomes));
  if (scope.files.length > 0 && times.length === 0)
    throw new StepFailed(
      `no test file of this run matches ${scope.files.join(' ')}`,
      'check the path; a *.long.test.ts needs npm run test:long',
    );
  return outcomes.length === steps.length && outcomes.every(({ failures }) => failures.length === 0) ? 0 : 1;
});
