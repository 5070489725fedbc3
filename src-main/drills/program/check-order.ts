import { opendir } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { DrillOrder } from '@shared/contract/drills';
import { Failure } from '../../base/failure';
import { withFileFailures } from '../../base/files/file-failure';
import { withHome } from '../../base/files/typed-path';

/** Refuses an order whose program cannot be drilled here, as `drills.start` says. Returns it with the full path of its folder. */
export async function checkedOrder(order: DrillOrder, mayRunCommands: boolean): Promise<DrillOrder> {
  const { program } = order;
  if (program && process.platform === 'win32') throw new Failure('DRILL_SEES_NO_CLIENTS', {});
  if (program?.kind !== 'shell') return order;
  // Running a command amounts to shell access.
  if (!mayRunCommands) throw new Failure('TERMINAL_OFF', {});
  const folder = resolve(withHome(program.folder));
  await withFileFailures(folder, 'open', async () => (await opendir(folder)).close());
  return { ...order, program: { ...program, folder } };
}
