import { listValue } from '@moldau/base';
import { DRAINED_ZONES, PREFERRED_ZONES } from '@moldau/settings';
import { clusterConfigValue, topicConfigValue } from '../configs/resolve.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { zonesIn, zonesOf } from './in-sync-minimum.ts';
import { type LeaderZones, type RankOf, ranksBy } from './leader-zones.ts';

export function drainedZones(image: ClusterImage): string[] {
  return listValue(clusterConfigValue(image, DRAINED_ZONES));
}

export function preferredZones(image: ClusterImage, topic: string): string[] {
  return listValue(topicConfigValue(image, topic, PREFERRED_ZONES));
}

export function leaderZonesOf(image: ClusterImage, topic: string): LeaderZones {
  return { preferred: preferredZones(image, topic), drained: drainedZones(image) };
}

/** Returns the ranks in force for the leaders of a topic. */
export function leaderRanks(image: ClusterImage, topic: string): RankOf {
  return ranksBy(leaderZonesOf(image, topic), zonesIn(image));
}

/** Returns the zones of all registered brokers, also of those that are down. */
export function registeredZones(image: ClusterImage): string[] {
  return zonesOf([...image.brokers.keys()], zonesIn(image));
}

/**
 * Returns why a list of zones for leaders cannot be set. A zone that is in force already is not checked, so one that has
 * lost its brokers blocks no other change.
 *
 * @param topic empty for the cluster
 */
export function leaderZonesProblem(
  image: ClusterImage,
  topic: string,
  { name, value }: { readonly name: string; readonly value: string | undefined },
): string | undefined {
  if (value === undefined || (name !== PREFERRED_ZONES && name !== DRAINED_ZONES)) return undefined;
  const zones = listValue(value);
  const twice = zones.find((zone, index) => zones.indexOf(zone) < index);
  if (twice !== undefined) return `${name} names the zone ${twice} twice. Name it once.`;
  const before = name === DRAINED_ZONES ? drainedZones(image) : preferredZones(image, topic);
  const added = zones.filter((zone) => !before.includes(zone));
  const known = registeredZones(image);
  const unknown = added.find((zone) => !known.includes(zone));
  if (unknown !== undefined) {
    const advice = known.length === 0 ? 'Give the brokers a broker.rack first' : `The zones are ${known.join(', ')}`;
    return `${name} names the zone ${unknown}, which no broker has. ${advice}.`;
  }
  const isWhole = added.length > 0 && [...image.brokers.values()].every(({ rack }) => zones.includes(rack));
  return name === DRAINED_ZONES && isWhole
    ? `${name} would leave no zone for the leaders. Drain fewer zones.`
    : undefined;
}
