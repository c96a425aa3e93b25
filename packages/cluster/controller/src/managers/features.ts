import { type ClusterId, RequestError } from '@moldau/base';
import {
  type ClusterImage,
  METADATA_VERSION,
  METADATA_VERSION_DEFAULT,
  stallTimeProblem,
  supportsFeature,
} from '@moldau/metadata';
import type {
  DescribeFeaturesResponse,
  MetadataRecord,
  UpdateFeaturesRequest,
  UpdateFeaturesResponse,
} from '@moldau/proto';
import { AUTO_REPAIR, configProblem } from '@moldau/settings';
import type { VoterFeatures } from '../quorum-node.ts';
import type { Decision } from './decision.ts';

/** Returns the first batch of a cluster. The repair is on by this batch, so that an upgrade does not turn it on. */
export function foundCluster(clusterId: ClusterId, initialConfigs: ReadonlyMap<string, string>): MetadataRecord[] {
  const configs = [...new Map([[AUTO_REPAIR, 'true'], ...initialConfigs])].map(
    ([name, value]): MetadataRecord => ({
      record: { kind: 'config', value: { resourceType: 'founding', resourceName: '', name, value } },
    }),
  );
  return [
    { record: { kind: 'cluster', value: { clusterId } } },
    { record: { kind: 'featureLevel', value: { name: METADATA_VERSION, level: METADATA_VERSION_DEFAULT } } },
    ...configs,
  ];
}

/** @throws RequestError INVALID_CONFIG, which names the invalid config */
export function checkInitialConfigs(configs: ReadonlyMap<string, string>): void {
  for (const [name, value] of configs) {
    const problem = configProblem('cluster', name, value) ?? stallTimeProblem({ name, value });
    if (problem !== undefined) throw new RequestError('INVALID_CONFIG', problem);
  }
}

/** Returns the levels in force, and those that each node supports. */
export function describeFeatures(image: ClusterImage, voters: readonly VoterFeatures[]): DescribeFeaturesResponse {
  return {
    levels: [...image.features].map(([name, level]) => ({ name, level })),
    nodes: [
      ...voters.map(({ nodeId, features = [] }) => ({ nodeId, isController: true, supported: features })),
      ...[...image.brokers.values()].map((each) => ({
        nodeId: each.brokerId,
        isController: false,
        supported: each.features,
      })),
    ],
  };
}

/**
 * Accepts a level when every voter and every registered broker supports it. A node that does not would stop when it
 * applies the record, and again at each start. @throws RequestError
 */
export function updateFeatures(
  image: ClusterImage,
  { name, level, validateOnly }: UpdateFeaturesRequest,
  voters: readonly VoterFeatures[],
): Decision<UpdateFeaturesResponse> {
  const current = image.features.get(name) ?? 0;
  const respond = (metadataOffset: number): UpdateFeaturesResponse => ({ metadataOffset });
  if (level === current) return { records: [], respond };
  if (level < current) {
    throw new RequestError(
      'INVALID_UPDATE_VERSION',
      `${name} is at level ${current}; it cannot go back to ${level}. Records of level ${current} may be in the log.`,
    );
  }
  for (const { nodeId, features } of voters) {
    if (features === undefined) {
      throw new RequestError(
        'FEATURE_UPDATE_FAILED',
        `Controller ${nodeId} does not answer, so it is unknown whether it supports ${name} at level ${level}. Start it, or remove its voter.`,
      );
    }
    if (!supportsFeature(features, name, level)) {
      throw new RequestError(
        'FEATURE_UPDATE_FAILED',
        `Controller ${nodeId} does not support ${name} at level ${level}. Upgrade it first.`,
      );
    }
  }
  const behind = [...image.brokers.values()].find(({ features }) => !supportsFeature(features, name, level));
  if (behind !== undefined) {
    throw new RequestError(
      'FEATURE_UPDATE_FAILED',
      `Broker ${behind.brokerId} does not support ${name} at level ${level}. Upgrade it first, or unregister it.`,
    );
  }
  const records: MetadataRecord[] = [{ record: { kind: 'featureLevel', value: { name, level } } }];
  return { records: validateOnly ? [] : records, respond };
}
