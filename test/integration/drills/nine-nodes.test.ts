import { builtIn } from '../../../src-main/drills/library';
import { inTurn, OF_NINE, testDrill } from './built-in';

testDrill(OF_NINE, 9, inTurn([...builtIn.keys()].indexOf(OF_NINE) + 2));
