import type { RemoteConnection } from '@shared/contract/connections';
import type { Invocation } from '../frame/action';
import { askYes, canAsk } from '../frame/ask';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.guards;

/**
 * Variables outlast any unlock, and nothing guards the etcdctl that gets them. So the user must agree before a connection with a
 * lock gives them out. `saved` is undefined for any other cluster.
 */
export async function confirmUnguarded(
  saved: Pick<RemoteConnection, 'name' | 'access'> | undefined,
  invocation: Invocation<{ readonly yes?: boolean }>,
): Promise<void> {
  if (!saved || saved.access === 'read-write') return;
  const warning = words.unguarded(saved.name, saved.access);
  if (!invocation.options.yes && !canAsk()) throw new CommandError('NOT_CONFIRMED', warning, words.needsYes);
  invocation.output.note(warning);
  if (!invocation.options.yes && !(await askYes(words.ask, invocation)))
    throw new CommandError('NOT_CONFIRMED', words.declined);
}
