import { StateEffect, Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { shallowRef } from 'vue';
import { t } from '../../../i18n/text';
import { Matcher } from './matcher';
import type { Matches, Query, Refusal, Task } from './matching';
import { isMatch, nextMatch, type Place, previousMatch } from './places';

/** Tells an editor that other matches are known. */
export const matchesChanged = StateEffect.define();

/** A search starts this long after the last change of its query or its text. Milliseconds. */
const PAUSE_MS = 150;
/** What a screen reader says of a match and on each side of it. Characters. */
const [SAID, AROUND] = [100, 30];

/** The search of one editor. Its commands wait for the worker in turn, and a change of the text or the query drops them. */
export class Search {
  readonly query = shallowRef<Query>({ text: '', matchCase: false, regexp: false, byWord: false });
  readonly replacement = shallowRef('');
  readonly note = shallowRef<Refusal | 'searching' | 'none' | 'cut' | null>(null);
  /** How many matches the last command replaced; 0 after any other change of the text or the query. */
  readonly replaced = shallowRef(0);
  /** Those of the present text and query; null while they are not known. */
  matches: Matches | null = null;

  readonly #matcher = new Matcher();
  #finding: Promise<void> | null = null;
  #commands = Promise.resolve();
  /** Counts the changes that drop waiting commands. */
  #round = 0;
  #isReplacing = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly view: EditorView) {}

  setQuery(change: Partial<Query>): void {
    this.query.value = { ...this.query.value, ...change };
    this.restart();
    this.#redraw();
  }

  /** Forgets the matches, and searches again after a pause. */
  restart(): void {
    this.#forget();
    this.note.value = null;
    this.#timer = setTimeout(() => void this.#find(), PAUSE_MS);
  }

  /** Forgets the matches, and ends the worker. */
  stop(): void {
    this.#forget();
    this.#matcher.stop();
  }

  next(): void {
    this.#withMatches((matches) => this.#select(nextMatch(matches, this.view.state.selection.main)));
  }

  previous(): void {
    this.#withMatches((matches) => this.#select(previousMatch(matches, this.view.state.selection.main)));
  }

  /** Replaces the selection if it is a match, and selects the next one. */
  replace(): void {
    this.#withMatches(async (matches) => {
      const selected = this.view.state.selection.main;
      if (isMatch(matches, selected) && !(await this.#replace(selected.from))) return;
      await this.#find();
      if (this.matches) this.#select(nextMatch(this.matches, this.view.state.selection.main));
    });
  }

  replaceAll(): void {
    this.#withMatches(() => this.#replace('all'));
  }

  #forget(): void {
    clearTimeout(this.#timer);
    this.matches = this.#finding = null;
    if (this.#isReplacing) return;
    this.replaced.value = 0;
    this.#round++;
    this.#commands = Promise.resolve();
  }

  #withMatches(command: (matches: Matches) => unknown): void {
    const round = this.#round;
    this.#commands = this.#commands.then(async () => {
      if (round !== this.#round) return;
      this.replaced.value = 0;
      await this.#find();
      if (round === this.#round && this.matches) await command(this.matches);
    });
  }

  #find(): Promise<void> {
    clearTimeout(this.#timer);
    if (this.query.value.text === '') return Promise.resolve();
    return (this.#finding ??= this.#ask({}).then((answer) => {
      if (answer?.kind !== 'matches') return;
      this.matches = answer;
      if (answer.starts.length === 0) this.note.value = 'none';
      if (answer.isCut) this.note.value = 'cut';
      this.#redraw();
    }));
  }

  /** Resolves to null when the answer is outdated. */
  async #ask(more: Pick<Task, 'replace'>) {
    const round = this.#round;
    const timer = setTimeout(() => {
      if (round === this.#round) this.note.value = 'searching';
    }, PAUSE_MS);
    const text = this.view.state.doc.toString();
    const answer = await this.#matcher.run({ text, query: this.query.value, ...more });
    clearTimeout(timer);
    if (round !== this.#round) return null;
    this.note.value = answer?.kind === 'refused' ? answer.why : null;
    return answer;
  }

  /** Resolves to whether the text was changed. */
  async #replace(at: number | 'all'): Promise<boolean> {
    const answer = await this.#ask({ replace: { by: this.replacement.value, at } });
    if (answer?.kind !== 'changes' || answer.count === 0 || this.view.state.readOnly) return false;
    const { changes, count } = answer;
    this.#isReplacing = true;
    this.view.dispatch({
      changes,
      ...(at !== 'all' && { selection: { anchor: at + (changes[0]?.insert.length ?? 0) } }),
      annotations: Transaction.userEvent.of('input.replace'),
    });
    this.#isReplacing = false;
    this.replaced.value = count;
    return true;
  }

  #select(place: Place | null): void {
    if (!place) return;
    const { from, to } = place;
    const { doc } = this.view.state;
    const line = doc.lineAt(from);
    const end = Math.min(line.to, Math.min(to, from + SAID) + AROUND);
    const text = doc.sliceString(Math.max(line.from, from - AROUND), end);
    this.view.dispatch({
      selection: { anchor: from, head: to },
      effects: EditorView.announce.of(t('ui.find.current', { text, line: line.number })),
      scrollIntoView: true,
      userEvent: 'select.search',
    });
  }

  #redraw(): void {
    this.view.dispatch({ effects: matchesChanged.of(null) });
  }
}
