import { type ClusterImage, type ConfigsImage, configResourceKey } from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { REASSIGNMENT_RATE } from '@moldau/settings';

/**
 * Returns the configs of the cluster if they have a rate for reassignments; each change of them gives another object. A
 * rate from the founding configuration is permanent, and does not count.
 */
export function throttlingConfigs(image: ClusterImage): ConfigsImage | undefined {
  const configs = image.configs.get(configResourceKey({ type: 'cluster', name: '' }));
  return configs?.values.has(REASSIGNMENT_RATE) === true ? configs : undefined;
}

/** Sets the rate for reassignments, or removes it. */
export function throttleRecord(value: string | undefined): MetadataRecord {
  return {
    record: { kind: 'config', value: { resourceType: 'cluster', resourceName: '', name: REASSIGNMENT_RATE, value } },
  };
}
