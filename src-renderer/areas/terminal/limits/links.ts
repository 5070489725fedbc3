import type { Terminal } from '@xterm/xterm';

/** Xterm has a marker for each line of a link, and for up to 1,000 hits of a search. */
const MOST_MARKERS = 2000;
/** Twice what common web servers accept as an address. Characters. */
const LONGEST = 16_384;
/** Xterm makes about 14 million visits to markers a second. */
const MOST_VISITS = 4_000_000;

/**
 * Makes the oldest links (OSC 8) lead nowhere when there are too many. Xterm visits all markers for each line that leaves the
 * scrollback, and for each marker that goes: a value with 100,000 links would freeze the window for ten seconds.
 * A link that has all markers to itself was never closed. It loses them all, which ends it: each further line would visit them.
 * Also ignores a link that is too long to open, because showing its address takes seconds.
 */
export function limitLinks(terminal: Terminal): void {
  /** The newest marker from before the latest link. IDs count up. */
  let earlier = 0;
  const makeRoom = () => {
    const { markers } = terminal;
    if (markers.length < MOST_MARKERS) return;
    const isEndless = markers.every(({ id }) => id > earlier);
    for (const marker of isEndless ? [...markers] : markers.slice(0, 1 - MOST_MARKERS)) marker.dispose();
  };
  terminal.onScroll(makeRoom);
  terminal.parser.registerOscHandler(8, (link) => {
    earlier = terminal.markers.at(-1)?.id ?? earlier;
    makeRoom();
    return link.length > LONGEST;
  });
  limitVisits(terminal);
}

/** Each line that a sequence inserts, deletes or scrolls visits all markers, too. After too many visits, the markers go. */
function limitVisits(terminal: Terminal): void {
  let visits = 0;
  for (const final of ['L', 'M', 'S', 'T'])
    terminal.parser.registerCsiHandler({ final }, ([lines]) => {
      visits += Math.min(Number(lines) || 1, terminal.rows) * terminal.markers.length;
      if (visits < MOST_VISITS) return false;
      visits = 0;
      for (const marker of [...terminal.markers]) marker.dispose();
      return false;
    });
}
