import { type ClusterImage, clusterConfigValue } from '@moldau/metadata';

/** A cluster-wide setting whose value in this node's configuration differs from the one in force. */
export interface OverruledDefault {
  readonly name: string;
  readonly given: string;
  readonly inForce: string;
}

/**
 * Returns the settings of this node's configuration that have no effect, because the cluster has another value. Such
 * settings are only initial values: a new quorum takes them from the configuration of a controller.
 */
export function overruledDefaults(given: ReadonlyMap<string, string>, image: ClusterImage): OverruledDefault[] {
  return [...given]
    .map(([name, value]) => ({ name, given: value, inForce: clusterConfigValue(image, name) }))
    .filter((each) => each.given !== each.inForce);
}
