#!/usr/bin/env node
import { runProgram } from './program';

// A package runs this file in Electron as Node. The programs that it starts must not inherit that.
delete process.env['ELECTRON_RUN_AS_NODE'];

// A command may leave a socket or a timer open, so the process ends itself, once the pipes have taken its output.
void runProgram(process.argv.slice(2)).then((code) => {
  process.stderr.write('', () => process.stdout.write('', () => process.exit(code)));
});
