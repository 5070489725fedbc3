import type { Period } from '@shared/contract/moments';
import type { MomentRow, TimelineSource } from '@shared/contract/timeline';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import { engine } from '../../rpc/engine';
import { engineNow } from '../../rpc/engine-clock';
import { useList } from '../../rpc/list';
import { announceFailure } from '../../words/announce';
import { around, type Domain, zoomed } from './chart/domain';
import { useLatest } from './chart/latest';

/** How much is shown at first: an election and what led to it. Microseconds. */
const FIRST_LENGTH = 20e6;
/** The picture moves by itself while it follows. */
const TICK_MS = 200;
const now = () => engineNow() * 1000;

export type TimelineState = ReturnType<typeof useTimeline>;

/** The view state of a timeline. `recorded` is the time of a recording; a live timeline has none. */
export function useTimeline(source: TimelineSource, recorded: Period | null = null) {
  /** Whether the picture, the story and the lists stay at what happens now. */
  const follows = ref(recorded === null);
  const list = useList<TimelineSource, MomentRow>(
    engine.timeline,
    () => source,
    () => follows.value,
  );
  const domain = shallowRef<Domain>(recorded ? around(recorded) : { from: now() - FIRST_LENGTH, to: now() });
  /** The chosen time, and the chosen moment, which is the last one up to it. */
  const cursor = ref<number | null>(recorded?.to ?? null);
  const active = ref<number | null>(null);
  let selections = 0;
  /** The story that the user chose; else it is that of the cursor. */
  const chosenStory = ref<number | null>(null);
  const opened = computed(() =>
    list.view.value === null ? null : { view: list.view.value, version: list.version.value },
  );

  const ticking = setInterval(() => {
    if (follows.value && !document.hidden)
      domain.value = { from: now() - (domain.value.to - domain.value.from), to: now() };
  }, TICK_MS);
  onScopeDispose(() => clearInterval(ticking));
  watch(follows, (on) => {
    if (on) cursor.value = active.value = chosenStory.value = null;
  });

  const told = useLatest(
    () => {
      const index = chosenStory.value;
      const which = index === null ? { at: cursor.value ?? Number.MAX_SAFE_INTEGER } : { index };
      return opened.value && { ...opened.value, which };
    },
    ({ view, which }) => engine.timeline.story({ view, which }),
  );

  // It opens with the latest story in view: at its end in a recording, and live if that was just now.
  watch(
    told,
    (first) => {
      if (!first) return;
      const { from, to } = first.story;
      if (recorded && cursor.value === recorded.to)
        cursor.value = Math.max(to ?? from, ...first.story.parts.map(({ at }) => at));
      if (follows.value && from < domain.value.from && now() - from < 6 * FIRST_LENGTH)
        domain.value = { from: from - FIRST_LENGTH / 2, to: now() };
    },
    { once: true },
  );

  function show(wanted: Domain): void {
    follows.value = false;
    domain.value = wanted;
  }

  /** Puts the cursor at a time, and brings that into the picture. */
  function moveTo(at: number): void {
    const { from, to } = domain.value;
    show(at < from || at > to ? { from: at - (to - from) / 2, to: at + (to - from) / 2 } : domain.value);
    cursor.value = recorded ? Math.min(recorded.to, Math.max(recorded.from, at)) : at;
  }

  function inView(work: (view: string) => Promise<void>): void {
    if (opened.value) work(opened.value.view).catch((failure: unknown) => announceFailure(failure));
  }

  /** Chooses the last moment up to a time, unless the user has chosen otherwise meanwhile. */
  function findMoment(at: number): void {
    const asked = selections;
    inView(async (view) => {
      const { index } = await engine.timeline.find({ view, at });
      if (asked === selections && !follows.value) active.value = index;
    });
  }

  function select(index: number): void {
    selections++;
    active.value = index;
    inView(async () => {
      const [row] = await list.read(index, index + 1);
      if (row && active.value === index) moveTo(row.at);
    });
  }

  return {
    source,
    recorded,
    list,
    opened,
    follows,
    domain,
    cursor,
    active,
    chosenStory,
    told,
    show,
    moveTo,
    select,
    /** Chooses a time, with its moment and its story. */
    pick: (at: number) => {
      moveTo(at);
      chosenStory.value = null;
      findMoment(at);
    },
    /** Zooms about what the user looks at: now, the cursor, or the middle. */
    zoom: (factor: number) => {
      const { from, to } = domain.value;
      const share = ((cursor.value ?? -1) - from) / (to - from);
      const about = share >= 0 && share <= 1 ? share : 0.5;
      domain.value = zoomed(domain.value, factor, follows.value ? 1 : about);
    },
    showAll: () =>
      inView(async () => {
        const [first] = await list.read(0, 1);
        if (first) show(around(recorded ?? { from: first.at, to: now() }));
      }),
    showStory: (index: number) =>
      inView(async (view) => {
        const found = await engine.timeline.story({ view, which: { index } });
        if (!found) return;
        const { from, to } = found.story;
        chosenStory.value = found.index;
        show(around({ from, to: to ?? recorded?.to ?? now() }, 0.2));
        moveTo(from);
        findMoment(from);
      }),
  };
}
