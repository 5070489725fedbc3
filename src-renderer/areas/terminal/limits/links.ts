import type { Terminal } from '@xterm/xterm';

/** Xterm has a marker for each line of a link, and for up to 1,000 hits of a search. */
const MOST_MARKERS = 2000;
/** Twice what common web servers accept as an address. Characters. */
const LONGEST = 16_384;

/**
 * Makes the oldest links (OSC 8) lead nowhere when there are too many. Xterm visits all markers for each line that leaves the
 * scrollback, and for each marker that goes: a value with 100,000 links would freeze the window for ten seconds.
 * Also ignores a link that is too long to open, because showing its address takes seconds.
 */
export function limitLinks(terminal: Terminal): void {
  const makeRoom = () => {
    for (const marker of terminal.markers.slice(0, 1 - MOST_MARKERS)) marker.dispose();
  };
  terminal.onScroll(makeRoom);
  terminal.parser.registerOscHandler(8, (link) => {
    makeRoom();
    return link.length > LONGEST;
  });
}
