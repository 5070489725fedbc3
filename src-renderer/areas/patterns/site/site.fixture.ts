import type { SiteEntry, SiteState } from '@shared/contract/patterns';

/** A key that was written once, at revision 2. */
export function sampleEntry(changes: Partial<SiteEntry>): SiteEntry {
  const texts = { name: '', value: '', service: '', who: '', metadata: '' };
  return {
    ...texts,
    term: null,
    lease: null,
    since: null,
    createRevision: '2',
    modRevision: '2',
    ...changes,
  };
}

/** A live prefix. */
export function sampleSite(entries: SiteState['entries'], history: SiteState['history'] = []): SiteState {
  return {
    status: 'live',
    failure: null,
    clusterId: '1',
    listedAt: 0,
    heldSince: null,
    entries,
    history,
    isRecalling: false,
  };
}
