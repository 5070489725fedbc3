import { builtIn } from '../../../src-main/drills/built-in';
import { inTurn, testDrill } from './built-in';

for (const [index, id] of [...builtIn.keys()].entries())
  testDrill(id, id === 'split-3-3-3' ? 9 : 5, inTurn(index + 2));
