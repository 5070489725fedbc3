import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { list, live, procedure } from './base/procedures';

const ofConnection = { connection: connectionRef };
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const upTo = (length: number) => v.pipe(v.string(), v.maxLength(length));
/** A key or a prefix as escaped text: four characters for each byte of the longest that a window opens. */
const pathText = upTo(16_384);

const completions = v.object({
  /** In etcd's order. `keys` counts the keys of a folder, and is null for a key. */
  paths: v.array(v.object({ path: bytes, keys: v.nullable(count) })),
  more: v.boolean(),
});
export type Completions = v.InferOutput<typeof completions>;

/** The longest search text, in characters. */
export const MAX_SOUGHT = 1000;
export const searchModes = ['substring', 'prefix', 'glob', 'regex'] as const;
export const searchTargets = ['keys', 'values', 'both'] as const;
export const leaseFilters = ['any', 'some', 'none'] as const;

const searchPattern = v.object({
  /**
   * Escaped text; an empty one matches everything. A glob matches the whole, with `*` for any text, `?` for one
   * character and `[34]` for one of a set. A regular expression is JavaScript's, and its `^` and `$` match at each line.
   */
  text: upTo(MAX_SOUGHT),
  mode: v.picklist(searchModes),
  matchCase: v.boolean(),
});
export type SearchPattern = v.InferOutput<typeof searchPattern>;

const bound = v.nullable(count);
/** A key must meet all conditions. Bounds are inclusive. */
export const searchQuery = v.object({
  ...searchPattern.entries,
  target: v.picklist(searchTargets),
  /** The prefix of the keys to search. */
  scope: pathText,
  /** One of `leaseFilters`, or a lease's ID in hex. */
  lease: v.union([v.picklist(leaseFilters), v.pipe(v.string(), v.regex(/^[0-9a-f]{1,16}$/))]),
  /** Bytes of the stored value. */
  minSize: bound,
  maxSize: bound,
  /** The revision of the key's last change. */
  minRevision: bound,
  maxRevision: bound,
  /** Changed within this many minutes; see `since` of the state. */
  minutes: bound,
});
export type SearchQuery = v.InferOutput<typeof searchQuery>;
export const searchBounds = ['minSize', 'maxSize', 'minRevision', 'maxRevision', 'minutes'] as const;

/** The query that finds every key. */
export const emptyQuery: SearchQuery = {
  text: '',
  mode: 'substring',
  matchCase: false,
  target: 'keys',
  scope: '',
  lease: 'any',
  minSize: null,
  maxSize: null,
  minRevision: null,
  maxRevision: null,
  minutes: null,
};

const snippet = v.object({ before: v.string(), match: v.string(), after: v.string() });
export type Snippet = v.InferOutput<typeof snippet>;

const searchHit = v.object({
  /** A very long key is cut, but stays too long to open, so that it is not mistaken for another key. */
  key: bytes,
  /** The bytes of the key that match. */
  inKey: v.nullable(v.object({ from: count, to: count })),
  /** The first match in the decoded value, with secrets masked; `masked` when the masked value has none. */
  inValue: v.nullable(v.union([snippet, v.literal('masked')])),
  /** null when the search read no values. */
  stored: v.nullable(v.object({ size: count, modRevision: v.string(), lease: v.nullable(v.string()) })),
});
export type SearchHit = v.InferOutput<typeof searchHit>;

const searchState = v.object({
  query: searchQuery,
  /** `listing`: it waits for the list of keys. `full`: it found more hits than it keeps. Hits stay, however it ends. */
  phase: v.picklist(['listing', 'searching', 'done', 'full', 'stopped', 'failed']),
  failure: v.nullable(failureValue),
  hits: count,
  /** Keys. */
  searched: count,
  of: count,
  /** Values that are too complex to decode, and were searched as they are stored. */
  undecoded: count,
  /** Whether the user may read only some ranges. */
  isPartial: v.boolean(),
  /** `not-live`: it searched names that were not up to date. `other-history`: the cluster was restored or replaced since. */
  doubt: v.nullable(v.picklist(['not-live', 'other-history'])),
  /** A search that reads values is a job, and reads them at one revision. */
  job: v.nullable(v.string()),
  revision: v.nullable(v.string()),
  /** etcd stores no times. `minutes` stands for the changes after this revision, which the engine saw at that time. */
  since: v.nullable(v.object({ revision: v.string(), at: v.string() })),
});
export type SearchState = v.InferOutput<typeof searchState>;

/** The jobs of the search, see `jobs.ts`. Jobs are written to disk, so they do not name the text, which may be a secret. */
export const searchJobs = {
  searchValues: { about: v.object({}), steps: { reading: v.object({}) }, result: v.object({ count }) },
} as const;

export const MAX_SEARCH_NAME = 80;
/** Known by its kind and its name. The name of a key or a folder is its path. */
export const bookmark = v.variant('kind', [
  v.object({ kind: v.picklist(['key', 'folder']), name: pathText }),
  v.object({ kind: v.literal('search'), name: upTo(MAX_SEARCH_NAME), query: searchQuery }),
]);
export type Bookmark = v.InferOutput<typeof bookmark>;

const bookmarksState = v.object({
  bookmarks: v.array(bookmark),
  /** FILE_NEWER or FILE_SET_ASIDE when the saved ones could not be read. */
  problem: v.nullable(failureValue),
});
export type BookmarksState = v.InferOutput<typeof bookmarksState>;

const keyLife = v.variant('kind', [
  v.object({ kind: v.literal('there'), lease: v.nullable(v.string()) }),
  /** `unknown`: it cannot be read now. */
  v.object({ kind: v.picklist(['missing', 'unknown']) }),
]);
export type KeyLife = v.InferOutput<typeof keyLife>;

const ofSearch = v.object({ search: v.string() });
const ofBookmark = v.object({ ...ofConnection, bookmark });

/** Ways to find keys. They use the connection's list of keys, and so see only what the user may read. */
export const search = {
  /** The first folders and keys that continue what was typed. */
  complete: live(v.object({ ...ofConnection, typed: bytes }), completions),
  /** The best of the listed keys that have the typed characters in their order, best first. */
  fuzzy: procedure.input(v.object({ ...ofConnection, typed: bytes })).output(v.array(bytes)),

  /**
   * Starts a search, and forgets the one that it `replaces`. The latest searches are kept, so a window that reloads finds
   * its hits. ESCAPE_INVALID, REGEX_INVALID; other failures are in its state.
   */
  start: procedure
    .input(v.object({ ...ofConnection, query: searchQuery, replaces: v.nullable(v.string()) }))
    .output(ofSearch),
  /** null when the search is no longer kept. */
  state: live(ofSearch, v.nullable(searchState)),
  /** In etcd's order. They do not follow later changes. */
  hits: list(ofSearch, searchHit),
  stop: procedure.input(ofSearch).output(v.void()),

  bookmarks: {
    watch: live(v.object(ofConnection), bookmarksState),
    /** Whether a key exists, and its lease. */
    life: live(v.object({ ...ofConnection, key: bytes }), keyLife),
    /** Replaces one of the same kind and name. TOO_MANY_BOOKMARKS, and the failures of files. */
    add: procedure.input(ofBookmark).output(v.void()),
    remove: procedure.input(ofBookmark).output(v.void()),
  },
};
