import type { FlowEdge, FlowNode } from '@moldau/console';
import type { Problem } from '@moldau/gateway';
import { edgeKey } from './excerpt.ts';

/** The worst problem of each node and edge of the flow graph, by the node's id or the edge's key. */
export type Troubles = ReadonlyMap<string, Problem>;

/**
 * Finds the nodes and edges that problems mark. A reader's problem marks the reader and its edges from the topics that
 * the problem names, because those topics are healthy. A problem of the brokers marks the topics.
 *
 * @param problems the most severe first
 */
export function troublesOf(problems: readonly Problem[], nodes: readonly FlowNode[]): Troubles {
  const drawnAs = new Map(nodes.map(({ id, alias }) => [alias, id]));
  const troubles = new Map<string, Problem>();
  for (const problem of problems) {
    const { subject, affected } = problem;
    const ids = [subject ?? [], affected]
      .flat()
      .map(({ kind, name }) => drawnAs.get(`${kind}:${name}`) ?? `${kind}:${name}`);
    const topics = problem.topics.map(({ topic_name }) => `topic:${topic_name}`);
    const isOfTopics = subject === null || ['topic', 'broker', 'transaction'].includes(subject.kind);
    const [id = ''] = ids;
    const edges = topics.flatMap((topic) => [edgeKey({ from: topic, to: id }), edgeKey({ from: id, to: topic })]);
    for (const place of [...ids, ...(isOfTopics ? topics : edges)])
      if (!troubles.has(place)) troubles.set(place, problem);
  }
  return troubles;
}

/**
 * Returns the worst problem of an edge. If a reader's error names no topic, it applies to all topics that the reader
 * reads.
 */
export function troubleOn(edge: FlowEdge, troubles: Troubles): Problem | undefined {
  const ofReader = edge.lag === undefined ? undefined : troubles.get(edge.to);
  const stopsAll = ofReader?.severity === 'ERROR' && ofReader.topics.length === 0;
  return stopsAll ? ofReader : troubles.get(edgeKey(edge));
}
