#!/usr/bin/env node

// A package runs this file in Electron as Node. The programs that it starts must not inherit that.
delete process.env['ELECTRON_RUN_AS_NODE'];

async function run(args: readonly string[]): Promise<number> {
  await (await import('./language')).chooseLanguage(args);
  // Commands take their texts when they load.
  const { runProgram } = await import('./program');
  return runProgram(args);
}

// A command may leave a socket or a timer open, so the process ends itself, once the pipes have taken its output.
void run(process.argv.slice(2)).then((code) => {
  process.stderr.write('', () => process.stdout.write('', () => process.exit(code)));
});
