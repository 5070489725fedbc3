import { bytesEqual, fromText, toText } from '@shared/bytes';
import { jsonOf } from '@shared/values/json';
import * as v from 'valibot';
import { computed, shallowRef } from 'vue';

/** What is shown beside the tree. */
export interface Selection {
  readonly kind: 'key' | 'folder';
  readonly path: Uint8Array;
}

export interface Tab extends Selection {
  readonly id: string;
  /** At most one tab is not kept. Whatever is opened next takes its place, so that browsing leaves no trail of tabs. */
  readonly isKept: boolean;
}

const storedTabs = v.array(v.object({ kind: v.picklist(['key', 'folder']), path: v.string() }));

/** The open keys and folders of a connection in this window. The kept ones survive a reload, and the last of them is shown. */
export class Tabs {
  readonly #all = shallowRef<readonly Tab[]>([]);
  readonly #shown = shallowRef<Selection | null>(null);
  readonly #stored: string;
  #lastId = 0;

  readonly all = computed(() => this.#all.value);
  readonly selection = computed(() => this.#shown.value);
  readonly current = computed(() => this.#shown.value && this.find(this.#shown.value));

  /** `stored` is their name in the window's storage. */
  constructor(stored: string) {
    const saved = jsonOf(sessionStorage.getItem(stored) ?? '[]');
    this.#all.value = (v.is(storedTabs, saved) ? saved : []).flatMap(({ kind, path }) => {
      const read = fromText(path);
      return read.ok ? this.#newTab({ kind, path: read.bytes }, true) : [];
    });
    this.#shown.value = this.#all.value.at(-1) ?? null;
    this.#stored = stored;
  }

  find({ kind, path }: Selection): Tab | null {
    return this.#all.value.find((tab) => tab.kind === kind && bytesEqual(tab.path, path)) ?? null;
  }

  /** Shows a path in its tab, which it gets if it has none. Null shows nothing, and leaves only the kept tabs. */
  show(next: Selection | null): void {
    const all = this.#all.value;
    if (!next) this.#set(all.filter(({ isKept }) => isKept));
    else if (!this.find(next)) {
      const passing = all.findIndex(({ isKept }) => !isKept);
      this.#set(all.toSpliced(passing < 0 ? all.length : passing, 1, this.#newTab(next, false)));
    }
    this.#shown.value = next;
  }

  keep(open: Selection): void {
    const tab = this.find(open);
    if (tab && !tab.isKept) this.#replace(tab, { ...tab, isKept: true });
  }

  /** If the tab was shown, the one to its right is shown next, or else the last one. */
  close(open: Selection): void {
    const tab = this.find(open);
    if (!tab) return;
    const [at, wasShown] = [this.#all.value.indexOf(tab), tab === this.current.value];
    this.#set(this.#all.value.toSpliced(at, 1));
    if (wasShown) this.#shown.value = this.#all.value[at] ?? this.#all.value.at(-1) ?? null;
  }

  /** Gives a tab another path. If that has a tab already, the two become one. */
  rename(open: Selection, path: Uint8Array): void {
    const tab = this.find(open);
    if (!tab || bytesEqual(tab.path, path)) return;
    const renamed = { ...tab, path };
    if (tab === this.current.value) this.#shown.value = renamed;
    if (this.find(renamed)) this.close(tab);
    else this.#replace(tab, renamed);
  }

  #newTab({ kind, path }: Selection, isKept: boolean): Tab {
    return { id: String(++this.#lastId), kind, path, isKept };
  }

  #replace(tab: Tab, by: Tab): void {
    this.#set(this.#all.value.map((each) => (each === tab ? by : each)));
  }

  #set(all: readonly Tab[]): void {
    this.#all.value = all;
    const kept = all.filter(({ isKept }) => isKept).map(({ kind, path }) => ({ kind, path: toText(path) }));
    sessionStorage.setItem(this.#stored, JSON.stringify(kept));
  }
}
