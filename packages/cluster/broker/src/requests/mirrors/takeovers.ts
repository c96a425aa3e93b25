/** Tells clients with a standby from which clusters this one has taken over. `moldau mirror failover` writes the configs. */
import { announcedTakeovers, type ClusterImage, topicConfigValue, topicMirrorState } from '@moldau/metadata';
import type { DescribeTakeoversRequest, DescribeTakeoversResponse, Takeover, TakeoverPoint } from '@moldau/proto';
import { FAILOVER_POINT_CONFIG, takeoverValue } from '@moldau/settings';
import type { Access } from '../../access/authorization/access.ts';

interface Takeovers {
  readonly takeovers: readonly Takeover[];
  readonly hasReadOnlyTopics: boolean;
  readonly points: readonly (TakeoverPoint & { readonly fromClusterId: string })[];
}

/** The result for each state of the configs. Each client asks every second, and finding it takes a look at every topic. */
const found = new WeakMap<ClusterImage['configs'], Takeovers>();

export function describeTakeovers(
  image: ClusterImage,
  access: Access,
  { pointsFromClusterId }: DescribeTakeoversRequest,
): DescribeTakeoversResponse {
  const known = found.get(image.configs) ?? takeoversOf(image);
  found.set(image.configs, known);
  return {
    ...known,
    takeovers: known.takeovers.map((each) => ({ ...each, isInForce: each.isInForce && !hasEnded(image, each) })),
    clusterId: image.clusterId,
    // A copier of 0.3.0 would otherwise take this cluster for one without planned failovers.
    isSupported: true,
    points: known.points.filter(
      (each) => each.fromClusterId === pointsFromClusterId && access.allows('describeTopic', each.topic),
    ),
  };
}

/** Whether the mirrors of the takeover are gone, and another has begun since. Its clients belong in its source. */
function hasEnded({ mirrors }: ClusterImage, { fromClusterId, generation }: Takeover): boolean {
  const targets = [...mirrors.values()].flatMap((each) => (each.peerClusterId === fromClusterId && each.target) || []);
  return (
    targets.some(({ endedTakeover }) => generation <= endedTakeover) &&
    !targets.some(({ phase, takeoverGeneration }) => phase === 'taken-over' && takeoverGeneration <= generation)
  );
}

function takeoversOf(image: ClusterImage): Takeovers {
  const generations = announcedTakeovers(image);
  const topics = generations.size === 0 ? [] : [...image.topics.values()].map(({ name }) => name);
  const points = topics.flatMap((topic) => {
    const point = takeoverValue(topicConfigValue(image, topic, FAILOVER_POINT_CONFIG.name));
    if (point === undefined || topicConfigValue(image, topic, 'mirror.source.topic.id') !== '') return [];
    return [{ topic, fromClusterId: point.clusterId, endOffsets: point.numbers }];
  });
  const inForce = new Set(points.map(({ fromClusterId }) => fromClusterId));
  return {
    takeovers: [...generations].map(([fromClusterId, generation]) => ({
      fromClusterId,
      generation,
      isInForce: inForce.has(fromClusterId),
    })),
    // The topics in which a failback has saved records are read-only too, but belong to no link.
    hasReadOnlyTopics: topics.some(
      (topic) => topicMirrorState(image, topic) !== 'none' && topicConfigValue(image, topic, 'mirror.link') !== '',
    ),
    points,
  };
}
