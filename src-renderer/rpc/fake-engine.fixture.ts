import { type AnyContractRouter, isContractProcedure } from '@orpc/contract';
import type { AppInfo } from '@shared/contract/app';
import { contract } from '@shared/contract/contract';
import { afterEach, beforeEach, expect, type Mock, vi } from 'vitest';
import { ref, shallowRef } from 'vue';
import type { EngineConnection, TransportState } from './connection';
import type * as realModule from './engine';
import type { Engine } from './engine';

/** The engine with a spy in place of each procedure. The contract gives the types of both. */
export type Fake<E> = E extends (...args: never[]) => unknown
  ? Mock<E>
  : { readonly [K in keyof E]: Fake<E[K]> };

/** What a procedure answers unless the test says otherwise. */
type Answer = (input: unknown, options?: { readonly signal?: AbortSignal }) => Promise<unknown>;

const spies: Mock[] = [];
const answers = new Map<unknown, Answer>();
const unanswered = new Set<string>();

function fakeOf(router: AnyContractRouter, path: readonly string[]): unknown {
  if (isContractProcedure(router)) return spyOf(path.join('.'));
  return Object.fromEntries(
    Object.entries(router).map(([name, each]) => [name, fakeOf(each, [...path, name])]),
  );
}

function spyOf(path: string): Mock {
  const spy: Mock = vi.fn<Answer>((input, options) => {
    const answer = answers.get(spy);
    if (answer) return answer(input, options);
    unanswered.add(path);
    return Promise.reject(new Error(`The test gives no answer for ${path}.`));
  });
  spies.push(spy);
  return spy;
}

/**
 * The engine in a renderer test. The test answers the procedures that it needs, and the compiler checks each answer
 * against the contract: `fakeEngine.keys.put.mockResolvedValue({ kind: 'saved', revision: '3' })`. A call of any other
 * procedure fails the test, even if the window handles the failure. Each test starts without answers.
 *
 * A test puts it in place of the real engine like this:
 * `vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule)`.
 */
// The walk over the contract loses its types; `Engine` has them from the same contract.
export const fakeEngine = fakeOf(contract, []) as Fake<Engine>;

/** Matches the options of a call that names its sender. */
export const anySender = { context: { sender: expect.any(String) as unknown } };

/** What the test says about the engine's host; null at the start of each test. */
export const fakeInfo = shallowRef<AppInfo | null>(null);

/** The transport to the engine; open at the start of each test. */
export const fakeTransportState = ref<TransportState>('open');

/** A desktop host that supports everything. */
export const sampleInfo: AppInfo = {
  host: 'desktop',
  version: '1.0.0',
  platform: 'linux',
  dataFolder: '/data',
  folderProblem: null,
  canOpenFolders: true,
  canPickFiles: true,
  terminal: true,
  engine: 'e1',
};

/** Replaces `rpc/engine`: an open transport to the fake engine. */
export const engineModule: Omit<typeof realModule, 'connection'> & {
  connection: Pick<EngineConnection, 'opened'>;
} = {
  engine: fakeEngine,
  engineInfo: fakeInfo,
  transportState: fakeTransportState,
  retryTransport: () => undefined,
  transportTrouble: ref(null),
  isTransportSlow: ref(false),
  connection: { opened: () => Promise.resolve() },
};

/** Gives a procedure an answer that lasts for all tests of the file. */
export function answerAlways(procedure: unknown, answer: Answer): void {
  answers.set(procedure, answer);
}

// Whatever takes or shows a key asks for these, and works without an answer.
for (const stream of [
  fakeEngine.keys.search.complete,
  fakeEngine.keys.search.bookmarks.watch,
  fakeEngine.changes.journal,
  fakeEngine.guards.watch,
  fakeEngine.guards.rights,
])
  answerAlways(stream, () => new Promise(() => undefined));
// The status bar and the alarm banner work without it, too.
answerAlways(fakeEngine.storage.watch, () => new Promise(() => undefined));
answerAlways(fakeEngine.keys.contents.store, () => Promise.resolve('other'));

beforeEach(() => {
  for (const spy of spies) spy.mockReset();
  fakeInfo.value = null;
  fakeTransportState.value = 'open';
});

afterEach(() => {
  const calls = [...unanswered].join(', ');
  unanswered.clear();
  if (calls !== '') throw new Error(`The test gives no answer for ${calls}.`);
});
