import { texts } from '../base/texts';
import { fail } from '../hosting/exit';
import { parseOptions } from './options';
import { serve } from './serve';

const WRONG_USAGE = 2;

const asked = parseOptions(process.argv.slice(2));
if (asked.kind === 'help') process.stdout.write(`${texts.commandLine.usage}\n`);
else if (asked.kind === 'wrong') fail(`${asked.reason}\n\n${texts.commandLine.usage}`, WRONG_USAGE);
else void serve(asked.options);
