#!/usr/bin/env node
import { runProgram } from './program';

// A command may leave a socket or a timer open, so the process ends itself, once the pipes have taken its output.
void runProgram(process.argv.slice(2)).then((code) => {
  process.stderr.write('', () => process.stdout.write('', () => process.exit(code)));
});
