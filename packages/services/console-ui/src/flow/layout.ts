import { Graph, layout } from '@dagrejs/dagre';
import type { FlowEdge } from '@moldau/console';
import { type Excerpt, edgeKey } from './excerpt.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * The boxes and lines to lay out, in a fixed order. Labels have a fixed size, so that a changed rate or lag moves
 * nothing.
 */
export interface Shape {
  readonly boxes: readonly (readonly [id: string, Size])[];
  readonly lines: readonly (readonly [from: string, to: string, label: Size])[];
}

/** The result of a layout. Each position is the centre of its box, in pixels. */
export interface Layout extends Size {
  /** The boxes in the order in which records flow, which is also the order for the keyboard. */
  readonly boxes: readonly (Point & Size & { readonly id: string })[];
  /** The line of each edge, by its {@link edgeKey}. */
  readonly lines: ReadonlyMap<string, { readonly path: string; readonly label: Point }>;
}

const NARROW_PX = 600;

export function shapeOf({ nodeIds, edges, folds }: Excerpt, roomPx: number): Shape {
  const node = { width: roomPx < NARROW_PX ? 128 : 212, height: 48 };
  const labelOf = ({ rate, lag, is_dead_letters }: FlowEdge): Size => {
    // Reserve a second row for the age of a lag, also while that is not shown, so that the picture does not jump.
    const rows = [rate, is_dead_letters].filter((each) => each !== undefined).length + (lag === undefined ? 0 : 2);
    return { width: rows === 0 ? 0 : lag === undefined ? 68 : 104, height: rows * 15 };
  };
  // Put the nodes without inputs first. The layout library, Dagre, breaks a cycle by reversing the edge at which its
  // search meets the cycle, and in this order that is an edge that leads back.
  const written = new Set(edges.map(({ to }) => to));
  const ids = nodeIds.toSorted().sort((left, right) => Number(written.has(left)) - Number(written.has(right)));
  const foldIds = folds.map(({ id }) => id).sort();
  return {
    boxes: [...ids.map((id) => [id, node] as const), ...foldIds.map((id) => [id, { width: 120, height: 28 }] as const)],
    lines: edges
      .toSorted((left, right) => (edgeKey(left) < edgeKey(right) ? -1 : 1))
      .map((edge) => [edge.from, edge.to, labelOf(edge)]),
  };
}

/**
 * Lays a shape out from left to right. If that is wider than the available space, it goes from top to bottom, unless
 * that is wider still.
 */
export function layOut(shape: Shape, roomPx: number): Layout {
  const across = layOutTowards('LR', shape);
  if (across.width <= roomPx) return across;
  const down = layOutTowards('TB', shape);
  return down.width < across.width ? down : across;
}

function layOutTowards(rankdir: 'LR' | 'TB', shape: Shape): Layout {
  const graph = new Graph();
  const whole = { rankdir, nodesep: 16, edgesep: 12, ranksep: 30, marginx: 12, marginy: 16, width: 0, height: 0 };
  graph.setGraph(whole);
  // Give Dagre plain names and fresh label objects, because it treats some characters of a name specially, and writes
  // its results into the labels.
  const names = new Map(shape.boxes.map(([id], index) => [id, `n${index}`]));
  const boxes = shape.boxes.map(([id, size]) => ({ id, ...size, x: 0, y: 0 }));
  const lines = shape.lines.map(([from, to, size]) => {
    return { from, to, ...size, labelpos: 'c', x: 0, y: 0, points: [] as Point[] };
  });
  for (const box of boxes) graph.setNode(`${names.get(box.id)}`, box);
  for (const line of lines) graph.setEdge(`${names.get(line.from)}`, `${names.get(line.to)}`, line);
  layout(graph, { useDynamic: false });
  const [along, aside] = rankdir === 'LR' ? (['x', 'y'] as const) : (['y', 'x'] as const);
  return {
    width: whole.width,
    height: whole.height,
    boxes: boxes.sort((left, right) => left[along] - right[along] || left[aside] - right[aside]),
    lines: new Map(lines.map((line) => [edgeKey(line), { path: pathThrough(line.points), label: line }])),
  };
}

/** Returns an SVG path with rounded bends. */
function pathThrough(points: readonly Point[]): string {
  const parts = points.map(({ x, y }, at) => {
    const [before, next] = [points[at - 1], points[at + 1]];
    if (before === undefined || next === undefined) return `${before ? 'L' : 'M'}${x} ${y}`;
    return `L${(before.x + x) / 2} ${(before.y + y) / 2}Q${x} ${y} ${(x + next.x) / 2} ${(y + next.y) / 2}`;
  });
  return parts.join('');
}
