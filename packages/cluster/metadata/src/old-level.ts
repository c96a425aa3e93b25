import { METADATA_VERSION, METADATA_VERSION_MIN } from './features.ts';
import type { ClusterImage } from './image/cluster-image.ts';

/** Returns the level of metadata that must be converted before it is served; undefined for other or empty metadata. */
export function oldLevelOf({ features }: ClusterImage): number | undefined {
  const level = features.get(METADATA_VERSION);
  return level !== undefined && level < METADATA_VERSION_MIN ? level : undefined;
}

/** Says how to upgrade a cluster of an old level. @param level undefined if the cluster is too old to tell it */
export function conversionAdvice(level: number | undefined): string {
  const found = level === undefined ? 'runs version 0.1.0' : `has ${METADATA_VERSION} ${level}`;
  return `The cluster ${found}, and a rolling upgrade needs version 0.3.0 at level ${METADATA_VERSION_MIN}. Stop all nodes and start them with this version, which converts their data once. Until then you can return to the old version.`;
}
