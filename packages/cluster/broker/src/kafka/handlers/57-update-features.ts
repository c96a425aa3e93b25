import { RequestError } from '@moldau/base';
import { type RequestOf, updateFeatures } from '@moldau/kafka-protocol';
import { forwardUpdateFeatures } from '../../requests/forwarding/cluster-changes.ts';
import { findDuplicates } from '../../requests/limits/repeats.ts';
import { changeCluster, toErrorFields } from '../administration.ts';
import { builtInLevel, KAFKA_FEATURES } from '../features.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Update = RequestOf<typeof updateFeatures>['featureUpdates'][number];

const UPGRADE_TYPES: readonly number[] = [1, 2, 3];

/** Changes all levels or none. The cluster sets the level of only one feature so far; the others are built in. */
export function updateFeaturesHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(updateFeatures, async ({ featureUpdates, timeoutMs, validateOnly }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('updateFeatures');
    if (denial !== undefined) return { ...toErrorFields(denial), results: [] };
    const error =
      problemOf(featureUpdates) ?? (await update(context, call, featureUpdates, { timeoutMs, validateOnly }));
    const results =
      error === undefined ? featureUpdates.map(({ feature }) => ({ ...toErrorFields(undefined), feature })) : [];
    return { ...toErrorFields(error), results };
  });
}

function problemOf(updates: readonly Update[]): RequestError | undefined {
  const [twice] = findDuplicates(updates.map(({ feature }) => feature));
  if (twice !== undefined)
    return new RequestError('INVALID_REQUEST', `The request names ${twice} twice. Name it once.`);
  for (const { feature, maxVersionLevel: level, upgradeType } of updates) {
    const invalid = (message: string): RequestError => new RequestError('INVALID_UPDATE_VERSION', message);
    const known = KAFKA_FEATURES.find(({ name }) => name === feature);
    if (known === undefined)
      return invalid(`There is no feature "${feature}". ApiVersions lists the supported features.`);
    if (!UPGRADE_TYPES.includes(upgradeType)) return invalid(`There is no upgrade type ${upgradeType}.`);
    // A level that this broker does not support cannot be set: all brokers must support it.
    if (level < 0 || level > known.maxLevel)
      return invalid(
        `${feature} cannot be at level ${level}: this broker supports ${known.minLevel} to ${known.maxLevel}.`,
      );
    const fixed = builtInLevel(feature);
    if (fixed !== undefined && fixed !== level) return invalid(`The level of ${feature} is fixed at ${fixed}.`);
  }
  return undefined;
}

async function update(
  context: KafkaContext,
  call: KafkaCall,
  updates: readonly Update[],
  { timeoutMs, validateOnly }: { readonly timeoutMs: number; readonly validateOnly: boolean },
): Promise<RequestError | undefined> {
  for (const { feature: name, maxVersionLevel: level } of updates) {
    if (builtInLevel(name) !== undefined) continue;
    const request = { name, level, validateOnly };
    const response = await changeCluster(context, call, forwardUpdateFeatures, request, timeoutMs);
    if (response instanceof RequestError) return response;
  }
  return undefined;
}
