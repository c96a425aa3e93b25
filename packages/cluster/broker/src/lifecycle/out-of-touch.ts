import { aboutBroker, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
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
