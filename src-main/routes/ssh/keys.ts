import ssh2, { type AnyAuthMethod, type BaseAgent, type ParsedKey } from 'ssh2';
import { errorText, Failure, systemErrorCode } from '../../base/failure';
import { readRegular } from '../../base/files/regular-file';
import { inTime, tooSlow } from '../carrier/carrier';
import type { ResolvedHost } from './config';

const MAX_KEY_BYTES = 64 * 1024;

/** The keys to offer to a host, in order. */
export interface Offer {
  readonly methods: readonly AnyAuthMethod[];
  /** Their public halves. */
  readonly publicKeys: readonly string[];
  /** Why a key file was left out. */
  readonly problem: Failure | null;
}

/** Finds the keys for SSH hosts, in the agent and in files. */
export class KeyRing {
  /** By passphrase and text. Unlocking a key blocks the thread for some tenths of a second, so it happens once. */
  readonly #parsed = new Map<string, ParsedKey | Error>();

  /** Chosen files come first, because a host hangs up after a few wrong keys. A key that the agent holds needs no passphrase. */
  async offerFor(host: ResolvedHost, passphrase: string | undefined, signal: AbortSignal): Promise<Offer> {
    const agent = host.agent === null ? null : ssh2.createAgent(host.agent);
    const held = agent ? await keysOf(agent, signal) : new Map<string, ParsedKey>();
    const offered = new Map<string, AnyAuthMethod>();
    const problems: Failure[] = [];
    const username = host.user;
    const offerHeld = (id: string) => {
      const key = held.get(id);
      if (agent && key) offered.set(id, { type: 'agent', username, agent: new OneKeyAgent(agent, key) });
      return key !== undefined;
    };
    const offerFile = async (path: string) => {
      if (offerHeld(await publicHalfOf(path)) || host.settings.signIn === 'agent') return;
      const key = await this.#load(path, passphrase, !host.keyFiles.includes(path));
      if (key instanceof Failure) problems.push(key);
      else if (key) offered.set(idOf(key), { type: 'publickey', username, key });
    };
    for (const path of host.keyFiles) await offerFile(path);
    if (!host.identitiesOnly) for (const id of held.keys()) if (!offered.has(id)) offerHeld(id);
    for (const path of host.defaultKeyFiles) await offerFile(path);
    return { methods: [...offered.values()], publicKeys: [...offered.keys()], problem: problems[0] ?? null };
  }

  /** null for an optional file that does not exist. */
  async #load(
    path: string,
    passphrase: string | undefined,
    isOptional: boolean,
  ): Promise<ParsedKey | Failure | null> {
    let text: string;
    try {
      text = await readRegular(path, MAX_KEY_BYTES);
    } catch (error) {
      return isOptional && systemErrorCode(error) === 'ENOENT'
        ? null
        : unusable(path, errorText(error).replace(/^\w+: |,.*/g, ''));
    }
    const cacheKey = JSON.stringify([passphrase, text]);
    const key = this.#parsed.get(cacheKey) ?? parsed(text, passphrase);
    this.#parsed.set(cacheKey, key);
    if (!(key instanceof Error)) return key.isPrivateKey() ? key : new Failure('SSH_KEY_PUBLIC', { path });
    return /passphrase/i.test(key.message)
      ? new Failure('SSH_KEY_LOCKED', { path })
      : unusable(path, key.message);
  }
}

function unusable(path: string, detail: string): Failure {
  return new Failure('SSH_KEY_UNUSABLE', { path, detail });
}

/** The library returns most errors, throws some, and returns nothing for a file with no key in it. */
function parsed(text: string, passphrase?: string): ParsedKey | Error {
  try {
    return (
      [ssh2.utils.parseKey(text, passphrase)].flat().find(Boolean) ?? new Error('Unsupported key format')
    );
  } catch (error) {
    return new Error(errorText(error));
  }
}

function idOf(key: ParsedKey): string {
  return key.getPublicSSH().toString('base64');
}

/** The public key beside a key file, or in it; '' if there is none. */
async function publicHalfOf(path: string): Promise<string> {
  const file = path.endsWith('.pub') ? path : `${path}.pub`;
  return (await readRegular(file, MAX_KEY_BYTES).catch(() => '')).trim().split(/\s+/)[1] ?? '';
}

/** An agent that does not answer has no keys. */
async function keysOf(agent: BaseAgent, signal: AbortSignal): Promise<Map<string, ParsedKey>> {
  const listed = new Promise<unknown[]>((resolve) =>
    agent.getIdentities((_error, keys) => resolve(keys ?? [])),
  );
  const keys: unknown[] = await inTime(listed, signal, () => tooSlow('ssh-agent')).catch(() => []);
  return new Map(keys.filter(isParsed).map((key) => [idOf(key), key]));
}

function isParsed(key: unknown): key is ParsedKey {
  return typeof key === 'object' && key !== null && 'getPublicSSH' in key;
}

/** Shows one key of an agent, so that we decide the order. */
class OneKeyAgent extends ssh2.BaseAgent<ParsedKey> {
  readonly sign: BaseAgent<ParsedKey>['sign'];
  readonly getIdentities: BaseAgent<ParsedKey>['getIdentities'];

  constructor(agent: BaseAgent, key: ParsedKey) {
    super();
    this.sign = agent.sign.bind(agent);
    this.getIdentities = (answer) => answer(null, [key]);
  }
}
