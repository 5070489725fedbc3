import { describe, expect, it } from 'vitest';
import { layoutRing, linkBetween, nextNode, pointOn, roomNeeded, type Point, type Size } from './ring';

const counts = [1, 2, 3, 4, 5, 6, 7, 8, 9];
/** The room for the ring in windows of three sizes, with the dock open or closed and the details shown or folded. */
const areas: readonly Size[] = [
  { width: 612, height: 220 },
  { width: 612, height: 300 },
  { width: 936, height: 220 },
  { width: 936, height: 300 },
  { width: 892, height: 230 },
  { width: 892, height: 470 },
  { width: 1216, height: 230 },
  { width: 1216, height: 470 },
  { width: 1532, height: 420 },
  { width: 1532, height: 750 },
  { width: 1856, height: 420 },
  { width: 1856, height: 750 },
];

/** From a point to the card around `node`; 0 inside. */
function distance(point: Point, node: Point, card: Size): number {
  return Math.hypot(
    Math.max(0, Math.abs(point.x - node.x) - card.width / 2),
    Math.max(0, Math.abs(point.y - node.y) - card.height / 2),
  );
}

const rings = areas.flatMap((area) => (['desk', 'hall'] as const).map((scale) => ({ area, scale })));

describe.each(rings)('a ring for a $scale in $area.width x $area.height', ({ area, scale }) => {
  it.each(counts)('of %d nodes keeps its cards apart, off the hub and in view', (count) => {
    const { nodes, card, hub, area: taken } = layoutRing(count, area, scale);
    expect(taken).toEqual(area);
    expect(nodes).toHaveLength(count);
    nodes.forEach((a, index) => {
      expect(a.x - card.width / 2).toBeGreaterThanOrEqual(0);
      expect(a.x + card.width / 2).toBeLessThanOrEqual(area.width);
      expect(a.y - card.height / 2).toBeGreaterThanOrEqual(0);
      expect(a.y + card.height / 2).toBeLessThanOrEqual(area.height);
      for (const b of nodes.slice(index + 1)) {
        const apart = Math.max(Math.abs(a.x - b.x) - card.width, Math.abs(a.y - b.y) - card.height);
        expect(apart).toBeGreaterThan(0);
      }
      if (count > 1) expect(distance(hub, a, card)).toBeGreaterThan(card.hub);
    });
  });

  it.each(counts)(
    'of %d nodes has text of 12 pixels or more, in cards as high as their three lines',
    (count) => {
      const { card } = layoutRing(count, area, scale);
      expect(card.text).toBeGreaterThanOrEqual(12);
      expect(card.name).toBeGreaterThan(card.text);
      expect(1.15 * (card.name + 2 * card.text)).toBeLessThanOrEqual(card.height - 6);
    },
  );

  it.each(counts)('of %d nodes shows every link, whoever leads', (count) => {
    const layout = layoutRing(count, area, scale);
    const pairs = layout.nodes.flatMap((_, from) =>
      layout.nodes.flatMap((_, to) => (from === to ? [] : [{ from, to }])),
    );
    for (const { from, to } of pairs) {
      const link = linkBetween(layout, from, to);
      expect(link).not.toBeNull();
      if (!link) continue;
      expect(Math.hypot(link.to.x - link.from.x, link.to.y - link.from.y)).toBeGreaterThan(12);
      const others = layout.nodes.filter((_, index) => index !== from && index !== to);
      const hidden = Array.from({ length: 30 }, (_, index) => pointOn(link, index / 29)).filter((point) =>
        others.some((other) => distance(point, other, layout.card) === 0),
      );
      expect(hidden).toEqual([]);
    }
  });

  it.each([0, 1, 2])('of three nodes leads the link from node %d around the hub', (from) => {
    const layout = layoutRing(3, area, scale);
    const link = linkBetween(layout, from, (from + 1) % 3);
    const points = link ? Array.from({ length: 30 }, (_, index) => pointOn(link, index / 29)) : [];
    const nearest = Math.min(...points.map(({ x, y }) => Math.hypot(x - layout.hub.x, y - layout.hub.y)));
    expect(points).toHaveLength(30);
    expect(nearest).toBeGreaterThan(layout.card.hub);
  });
});

describe('a ring', () => {
  it('begins at the top left and goes clockwise', () => {
    const { nodes, middle } = layoutRing(5, { width: 900, height: 500 }, 'hall');
    const sides = nodes.map(({ x, y }) => [Math.sign(x - middle.x), Math.sign(y - middle.y)]);
    expect(sides).toEqual([
      [0, -1],
      [1, 0],
      [1, 1],
      [-1, 1],
      [-1, 0],
    ]);
  });

  it('of one node is that node in the middle', () => {
    expect(layoutRing(1, { width: 600, height: 300 }, 'hall').nodes).toEqual([{ x: 300, y: 150 }]);
  });

  it('of two nodes has them side by side, in order', () => {
    const { nodes } = layoutRing(2, { width: 900, height: 300 }, 'hall');
    expect(nodes.map(({ y }) => y)).toEqual([150, 150]);
    expect(nodes[0]?.x).toBeLessThan(nodes[1]?.x ?? 0);
  });

  it('has cards that grow with the room, up to a size for the last row of a hall', () => {
    const widths = [200, 260, 320, 380, 440, 500].map(
      (height) => layoutRing(3, { width: 1.8 * height, height }, 'hall').card.width,
    );
    widths.slice(1).forEach((width, index) => expect(width).toBeGreaterThan(widths[index] ?? 0));
    const { card } = layoutRing(3, { width: 1900, height: 950 }, 'hall');
    expect(card).toMatchObject({ width: 480, height: 190, name: 40 });
  });

  it.each([1, 3, 9])('of %d nodes has compact cards at a desk, however large the window is', (count) => {
    expect(layoutRing(count, { width: 1900, height: 950 }, 'desk').card).toMatchObject({
      width: 252,
      height: 100,
    });
  });

  it('takes more than the area where the smallest cards do not fit, so that the caller scrolls', () => {
    const { area } = layoutRing(9, { width: 300, height: 150 }, 'hall');
    expect(area.width).toBeGreaterThanOrEqual(300);
    expect(area.height).toBeGreaterThan(150);
  });

  it('asks for height before it asks for width', () => {
    expect(roomNeeded(9, 612).width).toBe(612);
    expect(roomNeeded(9, 612).height).toBeLessThanOrEqual(220);
    expect(roomNeeded(9, 100).width).toBeGreaterThan(100);
  });
});

describe('a link', () => {
  it('is straight from edge to edge, with air where it ends', () => {
    const layout = layoutRing(2, { width: 900, height: 300 }, 'hall');
    const [left, right] = layout.nodes;
    const half = layout.card.width / 2;
    const link = linkBetween(layout, 0, 1);
    expect(link?.from.x).toBeCloseTo((left?.x ?? 0) + half);
    expect(link?.from.y).toBe(150);
    expect(link?.to.x).toBeCloseTo((right?.x ?? 0) - half - 5);
  });

  it('bends around a card in its way', () => {
    const layout = layoutRing(9, { width: 892, height: 470 }, 'hall');
    const [first, second, third] = layout.nodes;
    expect([second?.y, third?.y]).toEqual([first?.y, first?.y]);
    const link = linkBetween(layout, 0, 2);
    expect(link && pointOn(link, 0.5).y).toBeGreaterThan((second?.y ?? 0) + layout.card.height / 2);
  });
});

describe('arrow keys', () => {
  it.each([
    ['ArrowRight', 0, 1],
    ['ArrowDown', 2, 0],
    ['ArrowLeft', 0, 2],
    ['ArrowUp', 1, 0],
    ['Home', 2, 0],
    ['End', 0, 2],
    ['Enter', 0, null],
  ])('%s at node %d of three leads to %s', (key, index, to) => {
    expect(nextNode(key, index, 3)).toBe(to);
  });
});
