import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type FoundSite, type Site, site } from '@shared/contract/patterns';
import { type Pattern, patternNames, PLAYGROUND_PREFIX } from '@shared/contract/playground';
import { defineStore } from 'pinia';
import * as v from 'valibot';
import { computed, onScopeDispose, shallowReactive } from 'vue';
import { nameOf } from '../../../connection/choice';
import { useConnection } from '../../../connection/current';
import { useConnectionDialog } from '../../../connection/dialog';
import { providePlaceParts } from '../../../navigation/place-parts';
import { cancellableCalls } from '../../../rpc/cancellable';
import { engine } from '../../../rpc/engine';
import { compareTexts } from '../../../words/format';

/** A site, or with no prefix the pattern's playground. */
export interface Choice {
  readonly pattern: Pattern;
  readonly prefix: string | null;
}

/** What a connection leads to. It takes both: two clusters can share an ID, and a restored cluster keeps its endpoints. */
interface Target {
  readonly endpoints: string;
  /** null until a member reports it. */
  readonly clusterId: string | null;
}

interface Known {
  readonly target: Target | null;
  /** null for the overview. */
  readonly chosen: Choice | null;
  /** Those that the user has opened. They stay listed when their keys are gone. */
  readonly opened: readonly Site[];
  readonly found: readonly FoundSite[];
  readonly search: 'none' | 'busy' | 'done' | 'partly' | 'cancelled' | 'failed';
  /** When the last successful search began (ISO 8601), how long it took, and when the next may begin unasked (`performance.now`). */
  readonly searched: { readonly at: string; readonly tookMs: number; readonly restsUntil: number } | null;
  readonly error: unknown;
}

/** A search that takes less needs no rest. Milliseconds. */
const CHEAP_MS = 1000;
/** After slower ones, the cluster rests this many times as long. */
const REST_FACTOR = 10;

/** One slow search may be a hiccup, so the quicker of the last two counts. Milliseconds. */
function restAfter(tookMs: number, beforeMs = 0): number {
  const usualMs = Math.min(tookMs, beforeMs);
  return usualMs < CHEAP_MS ? 0 : REST_FACTOR * usualMs;
}

const AT_FIRST: Known = {
  target: null,
  chosen: null,
  opened: [],
  found: [],
  search: 'none',
  searched: null,
  error: null,
};

export const isSame = (one: Choice, other: Choice | null) =>
  one.pattern === other?.pattern && one.prefix === other.prefix;

/** Where each connection uses the patterns, and which site the window shows. */
export const useSites = defineStore('patterns.sites', () => {
  const connection = useConnection();
  const all = shallowReactive(new Map<string, Known>());
  const of = (to: ConnectionRef | null) => (to && all.get(nameOf(to))) ?? AT_FIRST;
  const update = (to: ConnectionRef, change: Partial<Known>) =>
    void all.set(nameOf(to), { ...of(to), ...change });
  const known = computed(() => of(connection.ref));
  /** What was found and what the user has opened, by pattern and prefix. */
  const listed = computed(() => {
    const { found, opened } = known.value;
    const others = opened.filter((each) => !found.some((other) => isSame(each, other)));
    return [...found, ...others.map((each) => ({ ...each, convention: null }))].sort(
      (one, other) =>
        patternNames.indexOf(one.pattern) - patternNames.indexOf(other.pattern) ||
        compareTexts(one.prefix, other.prefix),
    );
  });

  const showOverview = (to: ConnectionRef) => update(to, { chosen: null });
  function choose(to: ConnectionRef, { pattern, prefix }: Choice): void {
    const chosen = { pattern, prefix };
    const others = of(to).opened.filter((each) => !isSame(each, chosen));
    update(to, { chosen, opened: prefix === null ? others : [...others, { pattern, prefix }] });
  }

  const searches = cancellableCalls();
  const cancelSearch = (to: ConnectionRef) => searches.cancel(nameOf(to));
  async function search(to: ConnectionRef): Promise<void> {
    if (of(to).search === 'busy') return;
    update(to, { search: 'busy', error: null });
    const [at, began] = [new Date().toISOString(), performance.now()];
    try {
      const result = await searches.run(nameOf(to), (signal) =>
        engine.patterns.find({ connection: to }, { signal }),
      );
      if (!result) {
        if (!searches.has(nameOf(to))) update(to, { search: 'cancelled' });
        return;
      }
      const { sites, isWhole } = result;
      const tookMs = performance.now() - began;
      update(to, {
        search: isWhole ? 'done' : 'partly',
        searched: { at, tookMs, restsUntil: began + tookMs + restAfter(tookMs, of(to).searched?.tookMs) },
        found: sites.filter(({ prefix }) => !prefix.startsWith(PLAYGROUND_PREFIX)),
      });
    } catch (error) {
      update(to, { search: 'failed', error });
    }
  }

  /** Call it in the setup of the list. It searches once the cluster has rested, unless the user cancelled the last search. */
  function refresh(to: ConnectionRef): void {
    const { search: state, searched } = of(to);
    if (state === 'cancelled') return;
    const restMs = (searched?.restsUntil ?? 0) - performance.now();
    if (restMs <= 0) void search(to);
    else {
      const timer = setTimeout(() => void search(to), restMs);
      onScopeDispose(() => clearTimeout(timer));
    }
  }

  /** Forgets what was found and searches again when the connection leads to another cluster than before. */
  function noteTarget(to: ConnectionRef, { endpoints, clusterId }: Target): void {
    const { target: before } = of(to);
    const isOtherId = Boolean(clusterId && before?.clusterId && clusterId !== before.clusterId);
    if (before && (isOtherId || endpoints !== before.endpoints)) {
      cancelSearch(to);
      update(to, { target: { endpoints, clusterId }, found: [], search: 'none' });
      void search(to);
    } else update(to, { target: { endpoints, clusterId: clusterId ?? before?.clusterId ?? null } });
  }

  providePlaceParts('patterns', {
    now: (): Record<string, string> => {
      const { chosen } = known.value;
      if (!chosen) return {};
      const { pattern, prefix } = chosen;
      return prefix === null ? { pattern } : { pattern, prefix };
    },
    steps: ['pattern', 'prefix'],
    show(parts, on) {
      const pattern = patternNames.find((each) => each === parts['pattern']);
      if (pattern) choose(on, v.is(site, parts) ? parts : { pattern, prefix: null });
      else showOverview(on);
    },
  });

  /** `isAsking`: whether the dialog that opens a prefix is open. */
  return {
    known,
    listed,
    choose,
    showOverview,
    search,
    refresh,
    cancelSearch,
    noteTarget,
    isAsking: useConnectionDialog(),
  };
});
