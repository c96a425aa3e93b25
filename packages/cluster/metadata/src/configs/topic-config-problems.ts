/** Checks of topic configs that depend on the state of the cluster. `settings` checks the values themselves. */
import { requiredLevel } from '@moldau/base';
import {
  BACKUP_CONFIGS,
  BACKUP_ORDER_CONFIG,
  BATCH_VALIDATION,
  CLAIM_CONFIG,
  CLOSED_GROUP_CONFIGS,
  FAILOVER_POINT_CONFIG,
  FORMAT_VALIDATION,
  KEPT_OFFSETS_CONFIG,
  MIRROR_CONFIGS,
  type MirrorState,
  mirrorStateOf,
  ORIGINAL_DELETED_CONFIG,
  QUEUE_GROUP_CONFIGS,
  QUEUE_TOPIC_CONFIGS,
  SCHEMA_CONFIGS,
  SOURCE_EPOCH_CONFIG,
  TAKEOVERS_CONFIG,
  TIERING_CONFIGS,
  UNDELETE_CONFIG,
} from '@moldau/settings';
import {
  allowsBackups,
  allowsDeploymentFeatures,
  allowsFormatValidation,
  allowsFullMirrors,
  allowsJobs,
  allowsMirrorRepairs,
  allowsSchemaValidation,
  allowsTiering,
  allowsTuningConfigs,
  noticesCopiedDisks,
} from '../features.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { isInternalTopic } from '../topic-name.ts';

/**
 * Returns why the topic cannot get this value; undefined when it can, and for other configs.
 *
 * @param state that of the topic before the change
 */
export function mirrorConfigProblem(
  { features }: ClusterImage,
  topic: { readonly name: string; readonly state: MirrorState },
  { name, value }: { readonly name: string; readonly value?: string | undefined },
): string | undefined {
  if (!MIRROR_CONFIGS.some((definition) => definition.name === name)) return undefined;
  if (!allowsDeploymentFeatures(features)) return `Mirrors need ${requiredLevel(8)}`;
  if (isInternalTopic(topic.name)) return `${topic.name} holds internal state of the brokers. Mirror another topic.`;
  if (name !== 'mirror.state' || topic.state !== 'mirroring' || mirrorStateOf(value) !== 'none') return undefined;
  return `Topic ${topic.name} still has the producers and transactions of its source. Use moldau mirror failover to make it writable.`;
}

/** Returns why a topic cannot get this value: an older leader would ignore it. */
export function validationConfigProblem(
  { features }: ClusterImage,
  { name, value }: { readonly name: string; readonly value?: string | undefined },
): string | undefined {
  if (value === undefined) return undefined;
  const needs = (level: number): string => `${name} needs ${requiredLevel(level)}`;
  if (name === SOURCE_EPOCH_CONFIG.name) return allowsMirrorRepairs(features) ? undefined : needs(18);
  if (name === BATCH_VALIDATION) return allowsTuningConfigs(features) ? undefined : needs(10);
  if (name === FORMAT_VALIDATION) return allowsFormatValidation(features) ? undefined : needs(13);
  if (name === CLAIM_CONFIG.name) return noticesCopiedDisks(features) ? undefined : needs(17);
  if ([...CLOSED_GROUP_CONFIGS, TAKEOVERS_CONFIG, FAILOVER_POINT_CONFIG].some((each) => each.name === name))
    return allowsFullMirrors(features) ? undefined : needs(17);
  if (name === KEPT_OFFSETS_CONFIG.name || name === ORIGINAL_DELETED_CONFIG.name)
    return allowsMirrorRepairs(features) ? undefined : needs(18);
  if ([...QUEUE_TOPIC_CONFIGS, ...QUEUE_GROUP_CONFIGS].some((each) => each.name === name))
    return allowsJobs(features) ? undefined : needs(17);
  const ofBackups = [...BACKUP_CONFIGS, BACKUP_ORDER_CONFIG, UNDELETE_CONFIG].some(
    (each) => each.name === name || each.defaultName === name,
  );
  if (ofBackups) return allowsBackups(features) ? undefined : needs(16);
  const ofTiering = TIERING_CONFIGS.find((definition) => definition.name === name || definition.defaultName === name);
  // Older versions accept the defaults.
  if (ofTiering !== undefined && value !== ofTiering.defaultValue && !allowsTiering(features)) return needs(15);
  const isOfSchemas = SCHEMA_CONFIGS.some((definition) => definition.name === name);
  return isOfSchemas && !allowsSchemaValidation(features) ? needs(9) : undefined;
}
