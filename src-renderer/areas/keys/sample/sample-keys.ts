import { bytesEqual, toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyValue, LeaseChoice } from '@shared/contract/keys';
import * as v from 'valibot';
import { computed, type Ref, shallowReactive, toRef } from 'vue';
import { announceChange } from '../../../changes/undo';
import { nameOf } from '../../../connection/choice';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { WriteDeclined, failureOf } from '../../../rpc/failure';
import { preferences } from '../../../settings/preferences';
import { showToast } from '../../../ui/overlays/toast';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';

const SAMPLE_PREFIX = '/sample/';
const bytes = (text: string) => new TextEncoder().encode(text);
const three = Object.entries({
  greeting: 'Hello from etcd',
  'settings/limits': '{ "requests": 100, "burst": 5 }',
  'users/ada': '{ "name": "Ada", "admin": true }',
}).map(([name, text]) => ({ key: bytes(SAMPLE_PREFIX + name), value: bytes(text), lease: null }));

/** The leases of the sample keyspaces last this long. Seconds. */
const TTL = 3600;

/** Why the sample keyspaces cannot be put into a connection; null when they can. */
export function keyspacesRefusal({ kind }: ConnectionRef): string | null {
  return kind === 'local' ? null : t('contents.samples.localOnly');
}

/** A sample key that was put, as escaped text. */
const putKey = v.object({ name: v.string(), revision: v.string() });
type PutKey = v.InferOutput<typeof putKey>;
const storedKeys = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(putKey)), []);

export interface SampleKeys {
  /** Whether some that were put, or may have been, have not been removed. */
  readonly isThere: Readonly<Ref<boolean>>;
  /** Whether a reload or a failure kept some from being put. */
  readonly isCutShort: Readonly<Ref<boolean>>;
  /** Says what was put. */
  readonly text: Readonly<Ref<string>>;
  readonly busy: Readonly<Ref<boolean>>;
  /** Puts three keys of different kinds. A key that exists stays as it is. Returns one that it put; null for none. */
  readonly put: () => Promise<Uint8Array | null>;
  /** Puts keys as well-known programs write them, and grants their leases. A key that exists stays as it is. */
  readonly putKeyspaces: () => Promise<void>;
  /** Goes on with those that were cut short. */
  readonly putRest: () => Promise<void>;
  /** Removes those that were put, and nothing else: a key that was changed since is kept. */
  readonly remove: () => Promise<void>;
}

type Sample = Pick<KeyValue, 'key' | 'value' | 'lease'>;

interface Present {
  there: readonly PutKey[];
  /** The key that was sent last, until etcd's answer is known. */
  unanswered: string | null;
  busy: boolean;
}
const present = new Map<string, Present>();

/** Sample keys for trying out the area, which one click removes again. */
export function useSampleKeys(connection: ConnectionRef): SampleKeys {
  const id = `quorate.keys.sample ${nameOf(connection)}`;
  const unansweredId = `${id} unanswered`;
  const state =
    present.get(id) ??
    shallowReactive<Present>({
      there: v.parse(storedKeys, preferences.get(id)),
      unanswered: preferences.get(unansweredId),
      busy: false,
    });
  present.set(id, state);
  const [there, busy] = [toRef(state, 'there'), toRef(state, 'busy')];
  const isCutShort = computed(() => state.unanswered !== null && !busy.value);

  const revisionOf = (key: Uint8Array) => there.value.find(({ name }) => name === toText(key))?.revision;
  const without = (key: Uint8Array) => there.value.filter(({ name }) => name !== toText(key));
  /** The list outlasts a restart. */
  function remember(now: readonly PutKey[]): void {
    there.value = now;
    preferences.set(id, now.length > 0 ? JSON.stringify(now) : null);
  }
  function noteUnanswered(name: string | null): void {
    state.unanswered = name;
    preferences.set(unansweredId, name);
  }
  /** A key without an answer counts as put when it has the sample's value. */
  async function settle(samples: readonly Sample[]): Promise<void> {
    const sent = samples.find(({ key }) => toText(key) === state.unanswered);
    if (!sent) return;
    const { current } = await engine.keys.get({ connection, key: sent.key, revision: null, unasked: true });
    if (current && bytesEqual(current.value, sent.value))
      remember([...without(sent.key), { name: toText(sent.key), revision: current.modRevision }]);
  }
  async function attempt(work: () => Promise<void>): Promise<void> {
    if (busy.value) return;
    busy.value = true;
    try {
      await work();
    } catch (error) {
      if (error instanceof WriteDeclined) noteUnanswered(null);
      else announceFailure(error);
    } finally {
      busy.value = false;
    }
  }
  async function put(samples: readonly Sample[]): Promise<void> {
    const before = there.value;
    await settle(samples);
    let partOf: string | undefined;
    for (const { key, value, lease: id } of samples) {
      const lease: LeaseChoice = id === null ? { kind: 'none' } : { kind: 'lease', id };
      noteUnanswered(toText(key));
      const result = await engine.keys.put({
        connection,
        key,
        value,
        lease,
        guard: { kind: 'absent' },
        partOf,
      });
      if (result.kind === 'conflict') continue;
      partOf = result.change;
      remember([...without(key), { name: toText(key), revision: result.revision }]);
    }
    noteUnanswered(null);
    if (there.value === before) showToast({ tone: 'info', title: t('contents.samples.allThere') });
  }
  async function putKeyspaces(): Promise<void> {
    const samples = await engine.keys.contents.samples();
    for (const id of new Set(samples.flatMap(({ lease }) => lease ?? [])))
      await engine.leases.grant({ connection, id, ttl: TTL }).catch((error: unknown) => {
        if (failureOf(error)?.code !== 'LEASE_EXISTS') throw error;
      });
    await put(samples);
  }
  async function remove(): Promise<void> {
    let kept = 0;
    let partOf: string | undefined;
    const samples = [...three, ...(await engine.keys.contents.samples())];
    await settle(samples);
    noteUnanswered(null);
    for (const { key, value } of samples) {
      const revision = revisionOf(key);
      if (revision === undefined) continue;
      // The value and the revision still identify it after a restore, when the cluster has another ID.
      const guard = { kind: 'unchanged', modRevision: revision, value } as const;
      const result = await engine.keys.remove({ connection, key, guard, partOf });
      if (result.kind === 'removed') partOf = result.change;
      else if (result.current) kept++;
      remember(without(key));
    }
    const title =
      kept > 0 ? t('keys.sample.kept', { n: formatNumber(kept) }, kept) : t('keys.sample.removed');
    announceChange(partOf ?? null, { title });
  }
  return {
    isThere: computed(() => there.value.length > 0 || isCutShort.value),
    isCutShort,
    text: computed(() => {
      if (isCutShort.value) return t('keys.sample.cutShort');
      const { length } = there.value;
      return there.value.every(({ name }) => name.startsWith(SAMPLE_PREFIX))
        ? t('keys.sample.text', { prefix: SAMPLE_PREFIX })
        : t('contents.samples.there', { n: formatNumber(length) }, length);
    }),
    busy,
    async put() {
      await attempt(() => put(three));
      return three.find(({ key }) => revisionOf(key) !== undefined)?.key ?? null;
    },
    putKeyspaces: () => attempt(putKeyspaces),
    putRest: () => attempt(state.unanswered?.startsWith(SAMPLE_PREFIX) ? () => put(three) : putKeyspaces),
    remove: () => attempt(remove),
  };
}
