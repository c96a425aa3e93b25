import type { NodeId } from '@moldau/base';
import { AffectedTopics, aboutBroker, brokersText, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Partition } from '../partitions/partition.ts';
import type { BrokerParts } from './broker-parts.ts';

/** Returns a problem if the controllers refuse this broker its metadata. Its own copy cannot show that. */
export function outOfTouchProblems({
  config: { nodeId },
  observer,
}: Pick<BrokerParts, 'config' | 'observer'>): ClusterProblem[] {
  const cause = observer.rejection;
  if (cause === undefined) return [];
  const summary = `broker ${nodeId} and the controllers disagree about the metadata`;
  return [problemOf('broker-out-of-touch', { ...aboutBroker(nodeId), summary, cause })];
}

/** Returns a problem if this broker rejects requests for partitions that it leads by its metadata. */
export function unservedProblems(nodeId: NodeId, partitions: Iterable<Partition>): ClusterProblem[] {
  const unserved = new AffectedTopics();
  const missingIds = new Set<NodeId>();
  let servesReads = true;
  for (const each of partitions) {
    const ids = each.missingSuccessors();
    if (ids.length === 0) continue;
    unserved.add(each.topic, each.partition);
    servesReads &&= each.servesAsLeader();
    for (const id of ids) missingIds.add(id);
  }
  if (missingIds.size === 0) return [];
  const missing = brokersText([...missingIds].sort((left, right) => left - right));
  return [
    problemOf('broker-out-of-touch', {
      ...aboutBroker(nodeId),
      summary: `broker ${nodeId} rejects ${servesReads ? 'writes' : 'reads and writes'} of partitions that it has led`,
      cause: `it has lost the active controller and ${missing}, which may lead them by now`,
      nextStep: `bring back the controllers, or fix the network of broker ${nodeId}; restart no broker while the quorum is down`,
      topics: unserved.sorted(),
    }),
  ];
}
