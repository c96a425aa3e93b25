/**
 * Rejects registrations that would make the count of failure domains wrong. A broker stops at UNSUPPORTED_VERSION and
 * INVALID_CONFIG, and tries again after any other error.
 */
import { type NodeId, RequestError } from '@moldau/base';
import { type ClusterImage, domainsIn, failureDomain, hasReplica } from '@moldau/metadata';
import type { RegisterBrokerRecord } from '@moldau/proto';

/** What else has the id of a broker that registers. */
interface IdOwners {
  /** A broker with other data directories is registered with the id. */
  readonly isOtherBroker: boolean;
  readonly isController: boolean;
}

/** @throws RequestError when the broker may not be in this unit, or may not leave its unit */
export function checkUnit(image: ClusterImage, registration: RegisterBrokerRecord, owners: IdOwners): void {
  const { brokerId, unit } = registration;
  if (unit !== undefined && unit < 0)
    throw new RequestError('INVALID_CONFIG', `broker.unit is ${unit}. Give it the node.id of the unit's first shard.`);
  if (failureDomain(registration) !== domainsIn(image)(brokerId)) {
    const problem =
      takenIdProblem(image, registration, owners) ??
      nestedUnitProblem(image, registration) ??
      mergedCopiesProblem(image, registration);
    if (problem !== undefined) throw new RequestError('INVALID_CONFIG', problem);
  }
  checkRack(image, registration);
}

/** The ids of shards are derived, so one may be another node's by accident, even while that node is down. */
function takenIdProblem(
  image: ClusterImage,
  { brokerId, unit }: RegisterBrokerRecord,
  { isOtherBroker, isController }: IdOwners,
): string | undefined {
  const taken = `Broker ${brokerId} cannot register as ${roleText(unit)}: its id belongs to`;
  if (isController && unit !== undefined && unit !== brokerId) return `${taken} a controller. Give the unit other ids.`;
  if (!isOtherBroker) return undefined;
  return `${taken} ${roleText(image.brokers.get(brokerId)?.unit)}, with other data directories. Use another id. If that broker is gone for good, run: moldau broker remove ${brokerId}`;
}

function roleText(unit: NodeId | undefined): string {
  return unit === undefined ? 'a broker without a unit' : `a shard of unit ${unit}`;
}

/** The broker whose id names a unit is in that unit. */
function nestedUnitProblem(image: ClusterImage, { brokerId, unit }: RegisterBrokerRecord): string | undefined {
  if (unit === undefined || unit === brokerId) return undefined;
  const refusal = `Broker ${brokerId} cannot register as ${roleText(unit)}`;
  const outer = domainsIn(image)(unit);
  if (outer !== unit) return `${refusal}: broker ${unit} is ${roleText(outer)}. Give this unit another node.id.`;
  const inner = [...image.brokers.values()].find((each) => each.unit === brokerId && each.brokerId !== brokerId);
  return inner && `${refusal}: its id names the unit of broker ${inner.brokerId}. Give one of the units other ids.`;
}

/** Two replicas that were acknowledged as two copies must not become one. */
function mergedCopiesProblem(image: ClusterImage, registration: RegisterBrokerRecord): string | undefined {
  const { brokerId } = registration;
  const domainOf = domainsIn(image);
  const unit = failureDomain(registration);
  for (const { name, partitions } of image.topics.values()) {
    for (const state of partitions) {
      if (!hasReplica(state, brokerId)) continue;
      const other = state.replicas.find((each) => each.brokerId !== brokerId && domainOf(each.brokerId) === unit);
      if (other === undefined) continue;
      return `Broker ${brokerId} cannot join unit ${unit}: it has a replica of ${name}-${state.partition}, and so has broker ${other.brokerId} of that unit. The two copies would become one. Start it as it was before, and first run: moldau broker drain ${brokerId}`;
    }
  }
  return undefined;
}

/** Fenced shards do not count, so that a stopped unit can return in another rack. */
function checkRack(image: ClusterImage, registration: RegisterBrokerRecord): void {
  const { brokerId, rack } = registration;
  const unit = failureDomain(registration);
  const other = [...image.brokers.values()].find(
    (each) => failureDomain(each) === unit && each.brokerId !== brokerId && !each.fenced && each.rack !== rack,
  );
  if (other === undefined) return;
  throw new RequestError(
    'INVALID_REQUEST',
    `Broker ${brokerId} has broker.rack "${rack}", but broker ${other.brokerId} of its unit ${unit} runs with "${other.rack}". Give all shards the same rack. To change it, stop the whole unit first.`,
  );
}
