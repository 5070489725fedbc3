import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { KeyAsRead } from '@shared/contract/keys';
import { computed, type Ref, ref, shallowRef, type ShallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { engine } from '../../../rpc/engine';
import { showToast } from '../../../ui/overlays/toast';
import { announceFailure } from '../../../words/announce';
import { formatNumber } from '../../../words/format';

export const SAMPLE_PREFIX = '/sample/';
const keys = [
  ['greeting', 'Hello from etcd'],
  ['settings/limits', '{ "requests": 100, "burst": 5 }'],
  ['users/ada', '{ "name": "Ada", "admin": true }'],
] as const;

/** A sample key that was put, and by what it is recognised as unchanged. */
interface PutKey {
  readonly key: Uint8Array;
  readonly asPut: KeyAsRead;
}

export interface SampleKeys {
  /** Whether some that were put from this window have not been removed from it. */
  readonly isThere: Readonly<Ref<boolean>>;
  readonly busy: Readonly<Ref<boolean>>;
  /** Puts three keys of different kinds. A key that exists stays as it is. Returns one that it put; null for none. */
  readonly put: () => Promise<Uint8Array | null>;
  /** Removes those that were put, and nothing else: a key that was changed since is kept. */
  readonly remove: () => Promise<void>;
}

const present = new Map<string, ShallowRef<readonly PutKey[]>>();

/** Keys for somebody who wants to see what the area does, gone by one click. */
export function useSampleKeys(connection: ConnectionRef): SampleKeys {
  const id = JSON.stringify(connection);
  const there = present.get(id) ?? shallowRef<readonly PutKey[]>([]);
  present.set(id, there);
  const busy = ref(false);
  const bytes = (text: string) => new TextEncoder().encode(text);

  async function attempt(work: () => Promise<void>): Promise<void> {
    busy.value = true;
    try {
      await work();
    } catch (error) {
      announceFailure(error);
    } finally {
      busy.value = false;
    }
  }
  async function put(): Promise<void> {
    there.value = [];
    for (const [name, text] of keys) {
      const [key, value] = [bytes(SAMPLE_PREFIX + name), bytes(text)];
      const guard = { kind: 'absent' } as const;
      const result = await engine.keys.put({ connection, key, value, lease: { kind: 'none' }, guard });
      if (result.kind === 'conflict') continue;
      const { revision, clusterId } = result;
      const asPut = { createRevision: revision, modRevision: revision, version: '1', clusterId };
      there.value = [...there.value, { key, asPut }];
    }
  }
  async function remove(): Promise<void> {
    let kept = 0;
    for (const { key, asPut } of there.value) {
      const result = await engine.keys.remove({ connection, key, guard: { kind: 'unchanged', ...asPut } });
      if (result.kind === 'conflict' && result.current) kept++;
      there.value = there.value.slice(1);
    }
    if (kept > 0) showToast({ tone: 'info', title: t('keys.sample.kept', { n: formatNumber(kept) }, kept) });
    else showToast({ tone: 'ok', title: t('keys.sample.removed') });
  }
  return {
    isThere: computed(() => there.value.length > 0),
    busy,
    async put() {
      await attempt(put);
      return there.value[0]?.key ?? null;
    },
    remove: () => attempt(remove),
  };
}
