/** Which nodes of the cluster belong to this release, and whether the others fit its list of sites. */
import type { BrokerDescription, QuorumMember } from '@moldau/client';
import { type ClusterView, type Declared, type NodeSet, type Outcome, type Role, waiting } from './view.mts';

/** The default of `broker.shard.id.step`, which the chart does not let change. */
const SHARD_ID_STEP = 10_000;
const FIRST_ID: Readonly<Record<Role, number>> = { controller: 1000, broker: 0 };

export function nodeIdOf(role: Role, { site }: Declared, ordinal: number): number {
  return FIRST_ID[role] + (site?.firstId ?? 0) + ordinal;
}

/** Returns the number of the pod that a node would have in this release. */
export function ordinalOf(role: Role, declared: Declared, nodeId: number): number {
  return (nodeId % SHARD_ID_STEP) - nodeIdOf(role, declared, 0);
}

export function shardOf(brokerId: number): number {
  return Math.floor(brokerId / SHARD_ID_STEP);
}

/** An id alone proves nothing: the list may be wrong, or lack a new site. Nor does a pod's name, which all sites have. */
export function ownBrokers({ brokers }: ClusterView, { name, declared }: NodeSet): BrokerDescription[] {
  const { site } = declared;
  return brokers.filter(({ brokerId, rack, grpcAddress, kafkaAddress }) => {
    if (site) return rack === site.name && siteOfId(site.firstIds, brokerId) === site.name;
    const pod = `${name}-${ordinalOf('broker', declared, brokerId)}.`;
    return grpcAddress.startsWith(pod) || kafkaAddress.startsWith(pod);
  });
}

export function ownControllers(members: readonly QuorumMember[], { name, declared }: NodeSet): QuorumMember[] {
  return members.filter(({ nodeId, address }) => {
    const ordinal = ordinalOf('controller', declared, nodeId);
    return declared.site
      ? address === declared.site.controllerAddresses[ordinal]
      : address.startsWith(`${name}-${ordinal}.`);
  });
}

/** Names a node that contradicts the list. One that only the list has may still be installed. */
export function compareSites({ quorum, brokers }: ClusterView, controllers: NodeSet): Outcome | undefined {
  const { site } = controllers.declared;
  if (site === undefined) return undefined;
  const differs = (how: string): Outcome => waiting(`${how}: give all releases the same list of sites`);
  const own = ownControllers(quorum.voters, controllers);
  const voter = quorum.voters.find(
    (each) => !own.includes(each) && !site.voters.includes(`${each.nodeId}@${each.address}`),
  );
  if (voter) return differs(`controller ${voter.nodeId} at ${voter.address} votes, but is not in this release's list`);
  const broker = brokers.find(({ brokerId, rack }) => siteOfId(site.firstIds, brokerId) !== rack);
  if (broker === undefined) return undefined;
  const listed = siteOfId(site.firstIds, broker.brokerId) ?? 'no site';
  return differs(`broker ${broker.brokerId} is in "${broker.rack}", but this release's list gives its id to ${listed}`);
}

/** A site has the ids up to the first one of the next site. */
function siteOfId(firstIds: Readonly<Record<string, number>>, brokerId: number): string | undefined {
  return Object.entries(firstIds)
    .sort(([, a], [, b]) => b - a)
    .find(([, firstId]) => firstId <= brokerId % SHARD_ID_STEP)?.[0];
}
