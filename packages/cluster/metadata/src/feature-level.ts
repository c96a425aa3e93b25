import type { ClusterImage } from './image/cluster-image.ts';

/**
 * Returns whether the level of `metadata.version` is known to be too low for a feature. Clients do not retry a request
 * that is rejected for this reason. A broker that starts without a copy of the metadata does not know the level. It
 * leads and coordinates nothing, and says that instead.
 */
export function isLevelTooLow(
  image: ClusterImage,
  allows: (features: ReadonlyMap<string, number>) => boolean,
): boolean {
  return image.offset > 0 && !allows(image.features);
}
