/** Decides from the answers of two clusters which of them a client uses. Silence alone never moves a client. */
import type { DescribeTakeoversResponse as Answer } from '@moldau/proto';

/** Returns the generation in which a cluster has last taken over from another one; 0 if it never has. */
function generationOf({ takeovers }: Answer, fromClusterId: string): number {
  return takeovers.find((each) => each.fromClusterId === fromClusterId)?.generation ?? 0;
}

/** Whether a cluster has taken over from another one after this generation, and has not become its copy again. */
function hasTakenOver({ takeovers }: Answer, fromClusterId: string, after: number): boolean {
  return takeovers.some((each) => each.fromClusterId === fromClusterId && each.isInForce && each.generation > after);
}

/**
 * Returns where a new client begins. `unclear`: the bootstrap cluster does not answer, and the standby has taken over from
 * a cluster that may be another one.
 */
export function firstCluster(of: {
  readonly bootstrap: Answer | undefined;
  readonly standby: Answer | undefined;
  readonly bootstrapClusterId: string | undefined;
}): 'bootstrap' | 'standby' | 'unclear' {
  const { bootstrap, standby, bootstrapClusterId } = of;
  if (standby === undefined) return 'bootstrap';
  const id = bootstrap?.clusterId ?? bootstrapClusterId;
  if (id !== undefined)
    return hasTakenOver(standby, id, bootstrap ? generationOf(bootstrap, standby.clusterId) : 0)
      ? 'standby'
      : 'bootstrap';
  if (!standby.takeovers.some(({ isInForce }) => isInForce)) return 'bootstrap';
  // A standby without copies has taken over from all its sources.
  return standby.hasReadOnlyTopics ? 'unclear' : 'standby';
}

/**
 * Returns which cluster has taken over since the client entered its own. It is the own one if the client has missed a
 * failover and the one back.
 *
 * @param of `entered`: the answer of the own cluster at that time; `own`, `other`: the latest answers
 */
export function nextCluster(of: {
  readonly entered: Answer;
  readonly own: Answer;
  readonly other: Answer;
}): 'own' | 'other' | undefined {
  const { entered, own, other } = of;
  const known = generationOf(entered, other.clusterId);
  if (hasTakenOver(other, entered.clusterId, Math.max(known, generationOf(own, other.clusterId)))) return 'other';
  return hasTakenOver(own, other.clusterId, known) ? 'own' : undefined;
}
