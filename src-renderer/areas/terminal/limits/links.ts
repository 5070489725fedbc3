import type { Terminal } from '@xterm/xterm';

/** Xterm has a marker for each line of a link, and for up to 1,000 hits of a search. */
const MOST_MARKERS = 2000;
/** Xterm visits all lines of a link for each character that it prints in it. */
const MOST_LINES = 200;
/** Twice what common web servers accept as an address. Characters. */
const LONGEST = 16_384;
/** Xterm makes about 14 million visits to markers a second. */
const MOST_VISITS = 4_000_000;

/**
 * Makes the oldest links (OSC 8) lead nowhere when there are too many. Xterm visits all markers for each line that leaves the
 * scrollback, and for each marker that goes: a value with 100,000 links would freeze the window for ten seconds.
 * A link of too many lines was never closed. It loses its markers, which ends it.
 * Also ignores a link that is too long to open, because showing its address takes seconds.
 */
export function limitLinks(terminal: Terminal): void {
  /** The newest marker from before the latest link. IDs count up. */
  let earlier = 0;
  let isOpen = false;
  const makeRoom = () => {
    const { markers } = terminal;
    if (isOpen && (markers.at(-MOST_LINES)?.id ?? 0) > earlier)
      for (const marker of markers.filter(({ id }) => id > earlier)) marker.dispose();
    if (markers.length >= MOST_MARKERS)
      for (const marker of markers.slice(0, 1 - MOST_MARKERS)) marker.dispose();
  };
  terminal.onScroll(makeRoom);
  terminal.parser.registerOscHandler(8, (link) => {
    earlier = terminal.markers.at(-1)?.id ?? earlier;
    isOpen = link !== ';';
    makeRoom();
    return link.length > LONGEST;
  });
  limitVisits(terminal);
}

/** Each line that is inserted, deleted or scrolled visits all markers, too. After too many visits, the markers go. */
function limitVisits(terminal: Terminal): void {
  let visits = 0;
  const moved = (lines: number) => {
    visits += lines * terminal.markers.length;
    if (visits < MOST_VISITS) return;
    visits = 0;
    for (const marker of [...terminal.markers]) marker.dispose();
  };
  for (const final of ['L', 'M', 'S', 'T'])
    terminal.parser.registerCsiHandler({ final }, ([lines]) => {
      moved(Math.min(Number(lines) || 1, terminal.rows));
      return false;
    });
  // A line that goes to the scrollback takes its markers along, so they leave in the end. In a scroll region they stay.
  let hasRegion = false;
  terminal.parser.registerCsiHandler({ final: 'r' }, ([top, bottom]) => {
    hasRegion = Number(top) > 1 || (Number(bottom) > 0 && Number(bottom) < terminal.rows);
    return false;
  });
  terminal.onScroll(() => moved(hasRegion ? 1 : 0));
}
