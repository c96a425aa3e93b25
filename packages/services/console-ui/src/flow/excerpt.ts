/**
 * Chooses the part of the flow graph that one picture shows. It ignores rates and lag, so that the picture does not
 * change with them.
 */
import { getOrCreate } from '@moldau/base';
import type { FlowEdge } from '@moldau/console';

/** The most nodes in one picture of the flow graph. Boxes that stand for hidden nodes do not count. */
const NODES_MAX = 20;
/**
 * The most writers, and the most readers, that a picture shows beside a node: beside the one that the picture is about,
 * and beside any other.
 */
const NEIGHBOURS_MAX = { start: 5, other: 2 };

export type Side = 'from' | 'to';
const SIDES: readonly Side[] = ['from', 'to'];

/** A box that stands for the neighbours that the picture leaves out on one side of a node. */
export interface Fold {
  readonly id: string;
  readonly nodeId: string;
  readonly side: Side;
  readonly hidden: readonly string[];
  /** Whether the picture shows other neighbours on that side of the node. */
  readonly isRest: boolean;
}

export interface Excerpt {
  readonly nodeIds: readonly string[];
  /** The edges, including those to the boxes that stand for hidden neighbours. */
  readonly edges: readonly FlowEdge[];
  readonly folds: readonly Fold[];
  /**
   * For each node, the number of its neighbours that are left out because they lie on no path through the picture's
   * central node, such as the other topics of a reader.
   */
  readonly asides?: ReadonlyMap<string, number>;
}

/** Returns the whole graph: all nodes that have an edge, and the nodes `also`. */
export function wholeOf(edges: readonly FlowEdge[], also: readonly string[] = []): Excerpt {
  return { nodeIds: [...new Set([...edges.flatMap(({ from, to }) => [from, to]), ...also])], edges, folds: [] };
}

export function fitsOnePicture({ nodeIds, edges }: Excerpt): boolean {
  return nodeIds.length <= NODES_MAX && edges.length <= 2 * NODES_MAX;
}

/**
 * Returns the part of the flow graph around the node `start`. That is everything connected with the node, if it fits
 * into one picture. Otherwise it is where the node's records come from and where they go. Nearer nodes are chosen
 * first. Among neighbours, those with problems come first, and then those that lead further.
 */
export function excerptAround(
  start: string,
  edges: readonly FlowEdge[],
  hasTrouble: (edge: FlowEdge, side: Side) => boolean,
): Excerpt {
  const ends = { from: new Map<string, FlowEdge[]>(), to: new Map<string, FlowEdge[]>() };
  for (const edge of edges) {
    getOrCreate(ends.from, edge.to, () => []).push(edge);
    getOrCreate(ends.to, edge.from, () => []).push(edge);
  }
  const beside = (id: string, side: Side): readonly FlowEdge[] => ends[side].get(id) ?? [];
  const among = (ids: ReadonlySet<string>): FlowEdge[] => edges.filter(({ from, to }) => ids.has(from) && ids.has(to));

  const connected = new Set([start]);
  for (const id of connected) for (const side of SIDES) for (const edge of beside(id, side)) connected.add(edge[side]);
  const whole = wholeOf(among(connected), [start]);
  if (fitsOnePicture(whole)) return whole;

  const shown = new Set([start]);
  const open = SIDES.map((side) => ({ id: start, side }));
  for (const { id, side } of open) {
    const rank = (edge: FlowEdge): number => (hasTrouble(edge, side) ? 0 : beside(edge[side], side).length > 0 ? 1 : 2);
    const ranked = beside(id, side).map((edge) => `${rank(edge)}${edge[side]}`);
    const room = NEIGHBOURS_MAX[id === start ? 'start' : 'other'];
    // If only one neighbour is too many, show it, because the box that would stand for it takes the same space.
    for (const key of ranked.sort().slice(0, ranked.length === room + 1 ? undefined : room)) {
      const next = key.slice(1);
      if (shown.has(next) || shown.size >= NODES_MAX) continue;
      shown.add(next);
      open.push({ id: next, side });
    }
  }
  const hiddenOf = (id: string, side: Side): string[] =>
    beside(id, side).flatMap((edge) => (shown.has(edge[side]) ? [] : edge[side]));
  const folds = open.flatMap(({ id: nodeId, side }) => {
    const hidden = hiddenOf(nodeId, side);
    const isRest = hidden.length < beside(nodeId, side).length;
    return hidden.length === 0 ? [] : { id: `fold:${side}:${nodeId}`, nodeId, side, hidden, isRest };
  });
  const others = open.filter(({ id }) => id !== start);
  const asides = new Map(others.map(({ id, side }) => [id, hiddenOf(id, side === 'to' ? 'from' : 'to').length]));
  const toFolds = folds.map(({ id, nodeId, side }) => ({ from: nodeId, to: nodeId, [side]: id }));
  return { nodeIds: [...shown], edges: [...among(shown), ...toFolds], folds, asides };
}

export function edgeKey({ from, to }: Pick<FlowEdge, Side>): string {
  return JSON.stringify([from, to]);
}
