import { type ClusterImage, countDomains, isActive } from '@moldau/metadata';
import type { Obstacle } from './repair-words.ts';

/**
 * Returns why no replica may move at all. Many absences point to a fault of the network or of a site, and copies would
 * crowd the brokers that are left. A broker counts until it is unregistered, also after its replicas were rebuilt, so
 * the brake also holds when brokers fail one after another.
 */
export function brakeOf(image: ClusterImage): Obstacle | undefined {
  if (image.isRestoring) return 'restoring';
  const brokers = [...image.brokers.values()];
  // A zone of one machine is that machine's failure. `Targets` still keeps the number of zones of each partition.
  for (const [rack, members] of Map.groupBy(brokers, (each) => each.rack))
    if (rack !== '' && countDomains(members) > 1 && !members.some(isActive)) return 'zone-away';
  const awayCount = countDomains(brokers.filter((each) => !isActive(each)));
  return awayCount > Math.max(1, countDomains(brokers) / 3) ? 'many-away' : undefined;
}
