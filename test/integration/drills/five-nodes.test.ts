import { builtIn } from '../../../src-main/drills/library';
import { inTurn, OF_NINE, testDrill } from './built-in';

for (const [index, id] of [...builtIn.keys()].entries())
  if (id !== OF_NINE) testDrill(id, 5, inTurn(index + 2));
