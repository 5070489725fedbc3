/** Where the nodes of a ring are, how large their cards are, and where links start and end. All in CSS pixels. */

/** More do not fit into a ring; the table shows them all. */
export const MAX_RING_NODES = 9;

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Size {
  readonly width: number;
  readonly height: number;
}
/** The measures of a card, and of the hub that goes with it. */
export interface CardSize extends Size {
  /** Font sizes of the name and of the lines below it. */
  readonly name: number;
  readonly text: number;
  /** Diameter of the disc behind the role's icon. */
  readonly disc: number;
  /** Radius of the disc in the middle of the ring. */
  readonly hub: number;
  /** The least space between two cards, which a link must be seen in. */
  readonly gap: number;
}
export interface RingLayout {
  /** The area the ring takes: the given one, or a larger one when the smallest cards need it. */
  readonly area: Size;
  readonly hub: Point;
  readonly middle: Point;
  readonly card: CardSize;
  /** Centres of the cards, clockwise from the top left. */
  readonly nodes: readonly Point[];
}

/** Readable at arm's length, with a name, a role and an index. */
const SMALLEST: CardSize = { width: 122, height: 50, name: 14, text: 12, disc: 26, hub: 40, gap: 18 };
/** Whom a ring is for: somebody at a desk, or the audience in a hall. */
export type RingScale = 'desk' | 'hall';
const LARGEST: Readonly<Record<RingScale, CardSize>> = {
  desk: { width: 252, height: 100, name: 15, text: 12, disc: 32, hub: 46, gap: 30 },
  hall: { width: 480, height: 190, name: 40, text: 27, disc: 108, hub: 104, gap: 44 },
};
/** From this width on, a card at a desk shows lag, size and latency. */
export const WITH_FIGURES = 216;
/** Number of sizes between the smallest and the largest: a step is at most 3 pixels of width, so no change of size is seen as a jump. */
const STEPS = 120;

/** The card between the smallest (`share` 0) and the largest (1). */
function cardOf(share: number, largest: CardSize): CardSize {
  const between = (measure: keyof CardSize) =>
    SMALLEST[measure] + share * (largest[measure] - SMALLEST[measure]);
  return {
    width: between('width'),
    height: between('height'),
    name: between('name'),
    text: between('text'),
    disc: between('disc'),
    hub: between('hub'),
    gap: between('gap'),
  };
}

/** Free space around the cards, for the leader's halo. */
const MARGIN = 14;
/** Free space around the hub. */
const HUB_AIR = 6;
/** How much wider than high a ring may be before it looks like a row. */
const WIDEST = 2.4;
const ANY_REACH: Point = { x: Infinity, y: Infinity };

/**
 * Lays out `count` nodes (1 to 9) in `area`, with the largest cards that touch neither each other nor the
 * hub. If the area is too small for the smallest cards, the layout is larger than the area, and the caller
 * scrolls.
 */
export function layoutRing(count: number, area: Size, scale: RingScale): RingLayout {
  // At a desk, the cards stay together in a large window.
  const reach = scale === 'desk' ? { x: Math.max(270, 60 * count), y: 150 } : ANY_REACH;
  for (let step = STEPS; step >= 0; step--) {
    const layout = place(count, area, cardOf(step / STEPS, LARGEST[scale]), reach);
    if (!fits(layout)) continue;
    // A low window is often wide enough for the figures.
    const wide = place(
      count,
      area,
      { ...layout.card, width: Math.max(layout.card.width, WITH_FIGURES) },
      reach,
    );
    return scale === 'desk' && fits(wide) ? wide : layout;
  }
  const room = roomNeeded(count, area.width);
  return place(
    count,
    { width: Math.max(area.width, room.width), height: Math.max(area.height, room.height) },
    SMALLEST,
  );
}

/** Step size of the search for room, and the largest height to try before adding width. Pixels. */
const STEP = 10;
const TALLEST = 400;

/** The smallest area that fits `count` nodes with the smallest cards, of the given width if possible. */
export function roomNeeded(count: number, width: number): Size {
  for (let height = 100; height <= TALLEST; height += STEP) {
    if (fits(place(count, { width, height }, SMALLEST))) return { width, height };
  }
  return width > 2000 ? { width, height: TALLEST } : roomNeeded(count, width + 2 * STEP);
}

/** `reach`: how far from the middle the centres of the cards may be. */
function place(count: number, area: Size, card: CardSize, reach = ANY_REACH): RingLayout {
  const room = {
    x: Math.min(reach.x, Math.max(0, area.width - card.width - 2 * MARGIN) / 2),
    y: Math.min(reach.y, Math.max(0, area.height - card.height - 2 * MARGIN) / 2),
  };
  const radius = { x: Math.min(room.x, room.y * WIDEST + card.width / 2), y: room.y };
  const middle = { x: area.width / 2, y: area.height / 2 };
  const at = ({ x, y }: Point): Point => ({ x: middle.x + radius.x * x, y: middle.y + radius.y * y });
  // With three nodes, the hub is half way between the card at the top and the link at the bottom, so it clears both or neither.
  const hub = { x: middle.x, y: middle.y + (count === 3 ? card.height / 4 : 0) };
  return { area, hub, middle, card, nodes: placesOf(count).map(at) };
}

/**
 * Where the nodes of a ring are, from the top left clockwise, from -1 to 1 in both directions. A window is wider than high, so a ring
 * has a row at the top and one at the bottom, and from five nodes on one node at either side.
 */
function placesOf(count: number): readonly Point[] {
  if (count === 1) return [{ x: 0, y: 0 }];
  if (count === 2) return [-1, 1].map((x) => ({ x, y: 0 }));
  const hasSides = count > 4;
  const inRows = count - (hasSides ? 2 : 0);
  const above = Math.floor(inRows / 2);
  const side = (x: number) => (hasSides ? [{ x, y: 0 }] : []);
  const row = (length: number, y: number) => {
    const reach = hasSides ? Math.min(1, 0.28 * length) : 1;
    return Array.from({ length }, (_, index) => ({
      x: length === 1 ? 0 : reach * ((2 * index) / (length - 1) - 1),
      y,
    }));
  };
  return [...row(above, -1), ...side(1), ...row(inRows - above, 1).reverse(), ...side(-1)];
}

function fits({ nodes, card, area, hub }: RingLayout): boolean {
  // A single card could fill the area, and would be out of proportion with the window.
  if (2 * card.width > area.width || card.height + 2 * MARGIN > area.height) return false;
  const isClear = nodes.every((a, index) =>
    nodes
      .slice(index + 1)
      .every(
        (b) => Math.abs(a.x - b.x) >= card.width + card.gap || Math.abs(a.y - b.y) >= card.height + card.gap,
      ),
  );
  const air = airAroundHub(nodes.length, card);
  const isHubClear = nodes.every((node) => distanceToCard(hub, node, card) >= card.hub + air - 0.01);
  const isHubInside = hub.y + card.hub + HUB_AIR <= area.height;
  return isClear && (nodes.length === 1 || (isHubClear && isHubInside));
}

/** The link of two nodes is only seen beside the hub. Those of three nodes go around it. */
function airAroundHub(count: number, { gap }: CardSize): number {
  if (count === 2) return 2 * gap;
  return count === 3 ? gap / 2 : HUB_AIR;
}

/** From a point to the nearest edge of the card around `node`; 0 inside. */
function distanceToCard(point: Point, node: Point, card: Size): number {
  const dx = Math.max(0, Math.abs(point.x - node.x) - card.width / 2);
  const dy = Math.max(0, Math.abs(point.y - node.y) - card.height / 2);
  return Math.hypot(dx, dy);
}

/** A curve from `from` to `to` that leaves towards `via` and arrives from there: a quadratic Bézier curve. */
export interface Link {
  readonly from: Point;
  readonly via: Point;
  readonly to: Point;
}

/** How far a link may bend towards the middle of the ring: from not at all to leading there. */
const BENDS = [0, 0.2, 0.4, 0.6, 0.8, 1, 1.2, 1.4];
/** Free space between a link and the cards that it passes. */
const CLEARANCE = 3;

/**
 * The link between two nodes of a ring, by their index, from edge to edge with a small gap at the arrow's end. It is straight
 * unless it would pass under another card.
 */
export function linkBetween(layout: RingLayout, from: number, to: number): Link | null {
  const [start, end] = [layout.nodes[from], layout.nodes[to]];
  if (!start || !end) return null;
  const others = layout.nodes.filter((_, index) => index !== from && index !== to);
  const bend = BENDS.find((each) => passes(bentLink(start, end, layout, each), others, layout.card));
  return bentLink(start, end, layout, bend ?? 0);
}

function bentLink(start: Point, end: Point, { middle, card }: RingLayout, bend: number): Link {
  const half = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  const via = { x: half.x + (middle.x - half.x) * bend, y: half.y + (middle.y - half.y) * bend };
  return { from: edgeOf(start, via, card, 0), via, to: edgeOf(end, via, card, 5) };
}

/** Whether a link keeps clear of these cards, looked at in 40 places. */
function passes(link: Link, others: readonly Point[], card: Size): boolean {
  return Array.from({ length: 41 }, (_, index) => pointOn(link, index / 40)).every((point) =>
    others.every((other) => distanceToCard(point, other, card) >= CLEARANCE),
  );
}

/** The point of a link at a share of its way. */
export function pointOn({ from, via, to }: Link, share: number): Point {
  const rest = 1 - share;
  const along = (axis: keyof Point) =>
    rest * rest * from[axis] + 2 * rest * share * via[axis] + share * share * to[axis];
  return { x: along('x'), y: along('y') };
}

/** Where the line from a card's centre towards `target` leaves the card, `air` pixels further out. */
function edgeOf(card: Point, target: Point, size: Size, air: number): Point {
  const dx = target.x - card.x;
  const dy = target.y - card.y;
  const length = Math.hypot(dx, dy);
  if (length === 0) return card;
  const share = Math.min(
    dx === 0 ? Infinity : size.width / 2 / Math.abs(dx),
    dy === 0 ? Infinity : size.height / 2 / Math.abs(dy),
  );
  const reach = Math.min(1, share + air / length);
  return { x: card.x + dx * reach, y: card.y + dy * reach };
}

/** The node that an arrow key moves to: right and down go clockwise, left and up go back, in a circle. */
export function nextNode(key: string, index: number, count: number): number | null {
  switch (key) {
    case 'ArrowRight':
    case 'ArrowDown':
      return (index + 1) % count;
    case 'ArrowLeft':
    case 'ArrowUp':
      return (index - 1 + count) % count;
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return null;
  }
}
