import { fromText, type ParsedText, hasCapital } from '@shared/bytes';
import type { KeyValue } from '@shared/contract/keys';
import { computed, ref, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import { delimitersOf, savedDelimiters, saveDelimiters } from '../../../connection/delimiters';
import { useSearchText } from '../../../ui/form/search-text';
import { showToast } from '../../../ui/overlays/toast';
import { Folders } from './folders';
import { storedSwitch, type Switch } from './stored-switch';
import { tooLong } from './paths';
import type { Picks } from './picks';
import { type Selection, Tabs } from './tabs';

/** The view of a window on one connection; survives hiding the area. */
export interface KeysView {
  /** The delimiters, as text with escapes and blanks between them; '' gives a flat list. Saved in the preferences. */
  readonly delimiter: Readonly<Ref<string>>;
  readonly delimiters: ComputedRef<Uint8Array[]>;
  /** Off at first: where keys come and go, joined rows split and join with them. */
  readonly joinChains: Switch;
  readonly byNumber: Switch;
  /** The text in the search field. */
  readonly typed: Readonly<Ref<string>>;
  /** That text as bytes, or where it is invalid. */
  readonly parsed: ComputedRef<ParsedText>;
  /** The bytes to search for: follows the field when the user pauses typing and the text is valid. */
  readonly filter: Readonly<ShallowRef<Uint8Array>>;
  /**
   * Whether the search ignores case: unless the user asked for exact case, or typed a capital ("smart case", as in editors).
   */
  readonly ignoresCase: ComputedRef<boolean>;
  /** Whether the user wants exact case, whatever they type. */
  readonly matchCase: Readonly<Ref<boolean>>;
  readonly tabs: Tabs;
  /** What the current tab shows. */
  readonly selection: ComputedRef<Selection | null>;
  /** The open key as it was last read, to be shown while its cluster is stopped; null when it was not there. */
  readonly seen: ShallowRef<KeyValue | null>;
  /** The keys that the user picked to act on together; null for none. Those of the tree end with its filter. */
  readonly picks: ShallowRef<Picks | null>;
  /** Whether the rows of a picked range are still being read. */
  readonly isPicking: Ref<boolean>;
  /** The row with the keyboard focus, by its path. */
  readonly cursor: ShallowRef<Uint8Array | null>;
  /** Folders the user expanded, for the current delimiter. */
  readonly folders: Folders;
  /** Takes the delimiter as text, which must be valid. */
  chooseDelimiter(text: string): void;
  /** Whether the search matches case whatever is typed. */
  chooseCase(exact: boolean): void;
  /** Opens a path beside the tree, or says why it cannot be opened. */
  select(selection: Selection | null): void;
  /** Asks the tree to show a path, as soon as it has it. */
  reveal(path: Uint8Array): void;
  /** The latest path of `reveal`. */
  readonly revealed: Readonly<ShallowRef<Uint8Array | null>>;
  /** Searches for the text at once; an empty one ends the search. */
  search(text: string): void;
}

const NOTHING = new Uint8Array(0);

/** A view of the connection `id`, for as long as the window lives. */
export function createView(id: string): KeysView {
  const delimiter = ref(savedDelimiters(id));
  const { typed, search } = useSearchText();
  const parsed = computed(() => fromText(typed.value));
  const filter = shallowRef<Uint8Array>(NOTHING);
  const matchCase = ref(false);
  const ignoresCase = computed(() => !matchCase.value && !hasCapital(filter.value));
  const delimiters = computed(() => delimitersOf(delimiter.value));
  const folders = new Folders();
  /** Where keys start with the delimiter, as most do, the first folder means nothing, so it starts expanded. */
  function openFirst(): void {
    folders.reset(delimiters.value);
  }
  openFirst();

  watch(
    search,
    (text) => {
      const read = fromText(text);
      if (read.ok) filter.value = read.bytes;
    },
    { flush: 'sync' },
  );
  watch(delimiter, (now) => {
    saveDelimiters(id, now);
    openFirst();
  });

  const tabs = new Tabs(`quorate.keys.tabs ${id}`);
  const revealed = shallowRef<Uint8Array | null>(null);
  const cursor = shallowRef<Uint8Array | null>(null);
  const picks = shallowRef<Picks | null>(null);
  // A picked folder would stand for other keys than the user saw in it.
  watch(
    [filter, ignoresCase],
    () => {
      if (picks.value?.search === null) picks.value = null;
    },
    { flush: 'sync' },
  );

  return {
    delimiter,
    delimiters,
    joinChains: storedSwitch(`quorate.keys.joinChains ${id}`, false),
    byNumber: storedSwitch(`quorate.keys.byNumber ${id}`, true),
    typed,
    parsed,
    filter,
    ignoresCase,
    matchCase,
    tabs,
    selection: tabs.selection,
    picks,
    isPicking: ref(false),
    seen: shallowRef(null),
    cursor,
    folders,
    chooseDelimiter(text) {
      delimiter.value = text;
    },
    chooseCase(exact) {
      matchCase.value = exact;
    },
    select(next) {
      const disabledReason = next && tooLong(next.path);
      if (disabledReason) showToast({ tone: 'warn', ...disabledReason });
      else tabs.show(next);
    },
    revealed,
    reveal(path) {
      // A tree that is not shown yet opens at the cursor.
      cursor.value = revealed.value = path;
    },
    search(text) {
      typed.value = text;
    },
  };
}
