import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import {
  emptyQuery,
  leaseFilters,
  MAX_SOUGHT,
  searchBounds,
  type SearchQuery,
} from '@shared/contract/search';
import { leaseText, readLeaseId } from '@shared/lease-id';
import { defineStore } from 'pinia';
import { reactive, ref, shallowReactive } from 'vue';
import { nameOf } from '../../../../connection/choice';
import { t } from '../../../../i18n/text';
import { engine } from '../../../../rpc/engine';
import { isWhole, numberIn, type TypedNumber } from '../../../../ui/form/typed-number';
import { formatNumber } from '../../../../words/format';

export const leaseChoices = [...leaseFilters, 'one'] as const;

type Bound = (typeof searchBounds)[number];

/** A query as it is typed. */
export interface SearchForm extends Omit<SearchQuery, 'lease' | Bound>, Record<Bound, TypedNumber> {
  lease: (typeof leaseChoices)[number];
  leaseId: string;
}

/** The form that shows a query. */
export function formOf(query: SearchQuery): SearchForm {
  const lease = leaseFilters.find((each) => each === query.lease);
  return { ...query, lease: lease ?? 'one', leaseId: lease ? '' : leaseText(query.lease) };
}

/** A sentence for each field that is wrong. The engine checks patterns and escapes. */
export function mistakesOf(form: SearchForm): ReadonlyMap<keyof SearchForm, string> {
  const mistakes = new Map<keyof SearchForm, string>();
  if (Math.max(form.text.length, form.scope.length) > MAX_SOUGHT)
    mistakes.set('text', t('search.tooLong', { n: formatNumber(MAX_SOUGHT) }));
  if (form.lease === 'one' && readLeaseId(form.leaseId) === null)
    mistakes.set('leaseId', t('search.badLease'));
  for (const of of ['Size', 'Revision'] as const)
    if ((numberIn(form[`max${of}`]) ?? Infinity) < (numberIn(form[`min${of}`]) ?? 0))
      mistakes.set(`max${of}`, t('search.badRange'));
  for (const name of searchBounds)
    if (!isWhole(form[name] ?? 0, 0, Number.MAX_SAFE_INTEGER)) mistakes.set(name, t('search.badBound'));
  return mistakes;
}

/** null when the form has mistakes. */
export function queryOf(form: SearchForm): SearchQuery | null {
  const { leaseId, ...query } = form;
  const lease = form.lease === 'one' ? readLeaseId(leaseId) : form.lease;
  if (lease === null || mistakesOf(form).size > 0) return null;
  // Without mistakes, no bound is a text.
  return { ...query, lease } as SearchQuery;
}

interface Shown {
  /** The latest search in the engine. */
  id: string | null;
  isOpen: boolean;
  /** Whether that search began before a reload, and the form does not show it yet. */
  isRestored: boolean;
  wantsFocus: boolean;
  /** Why the latest start was refused. */
  error: unknown;
}

/** The search of a window on one connection. The engine has the hits; the tab remembers their ID over a reload. */
function createSearch(connection: ConnectionRef) {
  const stored = `quorate.keys.search ${nameOf(connection)}`;
  const id = sessionStorage.getItem(stored);
  const form = reactive(formOf(emptyQuery));
  const state = shallowReactive<Shown>({
    id,
    isOpen: id !== null,
    isRestored: id !== null,
    wantsFocus: false,
    error: null,
  });
  let starting = Promise.resolve();

  async function start(query: SearchQuery): Promise<void> {
    try {
      const { search } = await engine.keys.search.start({ connection, query, replaces: state.id });
      Object.assign(state, { id: search, isRestored: false, error: null });
      sessionStorage.setItem(stored, search);
    } catch (error) {
      state.error = error;
    }
  }

  return {
    form,
    state,
    open(change: Partial<SearchForm> = {}): void {
      Object.assign(form, change);
      state.isOpen = true;
      state.wantsFocus = true;
    },
    /** Searches for what the form says, unless it has mistakes. Starts take turns, so that each replaces the one before. */
    run(): void {
      const query = queryOf(form);
      if (query) starting = starting.then(() => start(query));
    },
    close(): void {
      state.isOpen = false;
      sessionStorage.removeItem(stored);
    },
  };
}

/** The search of each connection, and whether "Go to key" is open. */
export const useSearches = defineStore('keys.search', () => {
  const searches = new Map<string, ReturnType<typeof createSearch>>();
  function of(connection: ConnectionRef) {
    const known = searches.get(nameOf(connection)) ?? createSearch(connection);
    searches.set(nameOf(connection), known);
    return known;
  }
  return { of, isGoingTo: ref(false) };
});
