import { historyKeymap } from '@codemirror/commands';
import {
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  openSearchPanel,
  search,
  searchPanelOpen,
  setSearchQuery,
} from '@codemirror/search';
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { type Command, type EditorView, keymap, type Panel, runScopeHandlers } from '@codemirror/view';
import { h, render } from 'vue';
import FindBar from './FindBar.vue';
import { type Query, replacementsIn, searchQueryOf, textToFind } from './query';

/** A longer selection does not become the query. Characters. */
const MAX_SELECTION = 100;

const queryChanged = StateEffect.define<Query>();
/** What the user typed. The library holds the pattern that is made of it. */
const queryField = StateField.define<Query>({
  create: () => ({ text: '', replacement: '', matchCase: false, regexp: false, byWord: false }),
  update: (query, { effects }) => effects.findLast((effect) => effect.is(queryChanged))?.value ?? query,
});

function setQuery(view: EditorView, change: Partial<Query>): void {
  const query = { ...view.state.field(queryField), ...change };
  view.dispatch({ effects: [queryChanged.of(query), setSearchQuery.of(searchQueryOf(query))] });
}

const open: Command = (view) => {
  const { from, to } = view.state.selection.main;
  const selected = view.hasFocus && to - from <= MAX_SELECTION ? view.state.sliceDoc(from, to) : '';
  const text = textToFind(selected, view.state.field(queryField));
  openSearchPanel(view);
  setQuery(view, text === '' ? {} : { text });
  const field = view.dom.querySelector<HTMLInputElement>('[role=search] input');
  field?.focus();
  field?.select();
  return true;
};

/** Goes to a match, and shows the bar if it is closed. */
function go(move: Command): Command {
  return (view) => {
    if (!getSearchQuery(view.state).valid) return open(view);
    if (!searchPanelOpen(view.state)) {
      // The library would take the selection as its query.
      openSearchPanel(view);
      setQuery(view, {});
    }
    move(view);
    return true;
  };
}
const [next, previous] = [go(findNext), go(findPrevious)];

/** Carries the number of matches that a transaction replaces. */
const replaced = StateEffect.define<number>();

/** Replaces the selection if it is a match, and selects the next one. */
function replaceOne(view: EditorView): void {
  const { from, to } = view.state.selection.main;
  for (const change of replacementsIn(view.state, view.state.field(queryField))) {
    if (change.from > from) break;
    if (change.from !== from || change.to !== to) continue;
    const selection = { anchor: from + change.insert.length };
    view.dispatch({ changes: change, selection, effects: replaced.of(1), userEvent: 'input.replace' });
    break;
  }
  next(view);
}

function replaceAll(view: EditorView): void {
  const changes = [...replacementsIn(view.state, view.state.field(queryField))];
  if (changes.length > 0)
    view.dispatch({ changes, effects: replaced.of(changes.length), userEvent: 'input.replace.all' });
}

function noteOn(state: EditorState): 'invalid' | 'none' | null {
  if (state.field(queryField).text === '') return null;
  const query = getSearchQuery(state);
  if (!query.valid) return 'invalid';
  return query.getCursor(state).next().done ? 'none' : null;
}

function createPanel(view: EditorView): Panel {
  const dom = document.createElement('div');
  dom.addEventListener('keydown', (event) => {
    // A field has its own undo.
    const scopes = event.target instanceof HTMLInputElement ? ['find'] : ['find', 'findButton'];
    if (scopes.some((each) => runScopeHandlers(view, event, each))) event.preventDefault();
  });
  const handlers = {
    onChange: (change: Partial<Query>) => setQuery(view, change),
    onNext: () => next(view),
    onPrevious: () => previous(view),
    onReplace: () => replaceOne(view),
    onReplaceAll: () => replaceAll(view),
    onClose: () => closeSearchPanel(view),
  };
  const draw = (state: EditorState, count: number) => {
    const shown = { query: state.field(queryField), note: noteOn(state), readonly: state.readOnly };
    render(h(FindBar, { ...shown, replaced: count, ...handlers }), dom);
  };
  return {
    dom,
    top: true,
    mount: () => draw(view.state, 0),
    update({ state, startState, docChanged, transactions }) {
      const isSameQuery = state.field(queryField) === startState.field(queryField);
      if (!docChanged && isSameQuery && state.readOnly === startState.readOnly) return;
      const effects = transactions.flatMap((each) => each.effects);
      draw(state, effects.find((effect) => effect.is(replaced))?.value ?? 0);
    },
    destroy: () => render(null, dom),
  };
}

const scope = 'editor find';

/** Find and replace: `@codemirror/search` with our own bar. */
export const find: Extension = [
  queryField,
  search({ createPanel }),
  keymap.of([
    { key: 'Mod-f', run: open, scope },
    { key: 'F3', run: next, shift: previous, scope },
    { key: 'Mod-g', run: next, shift: previous, scope },
    { key: 'Escape', run: closeSearchPanel, scope },
    ...historyKeymap.map((binding) => ({ ...binding, scope: 'findButton' })),
  ]),
];
