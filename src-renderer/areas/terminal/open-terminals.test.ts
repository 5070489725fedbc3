import type { TerminalInfo } from '@shared/contract/terminal';
import { createPinia, setActivePinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { dismissToast, toasts } from '../../ui/overlays/toast';
import { useTerminals } from './open-terminals';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
const { state } = fakeLive(fakeEngine.terminal.state);
const connection = { kind: 'local', cluster: 'c1' } as const;

it.each([
  ['pwsh', `etcdctl get 'a’; calc.exe; ‘b'`],
  ['dash', `etcdctl del $'it\\x27s'`],
])('a quoted command is not typed into %s, which would read it in another way', async (shell, line) => {
  setActivePinia(createPinia());
  const notes: TerminalInfo['notes'] = [];
  toasts.value.forEach(({ id }) => dismissToast(id));
  const ofShell = { number: 1, connection, member: null, etcdctl: null, notes, exit: null };
  state.value = { terminals: [{ ...ofShell, id: 't1', shell }] };
  fakeEngine.terminal.open.mockResolvedValue({ terminal: 't1' });
  expect(await useTerminals().type(connection, line)).toBe(false);
  expect(toasts.value.map(({ title }) => title)).toEqual([
    `This command is quoted for bash, and ${shell} would read it in another way. Copy it and change its quotes.`,
  ]);
});
