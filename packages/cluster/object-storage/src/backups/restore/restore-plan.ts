/**
 * Decides what a cluster gets from a restore point. The plan can be made again in the middle of a restore, and then
 * includes all remaining work. So a new storage coordinator can continue the restore.
 */
import { bytesEqual, counted, getOrCreate, listValue, RequestError, requiredLevel, unreachable } from '@moldau/base';
import {
  allMemberships,
  applyBatch,
  type ClusterImage,
  type ConfigResource,
  clusterConfigValue,
  configResourceKey,
  countDomains,
  declaredListKey,
  imageToBatches,
  isCordoned,
  isInternalTopic,
  isMember,
  METADATA_BATCH_VERSION,
  queueRecordsOf,
  quotaEntityKey,
  quotaEntityOf,
  RESTORE_EPOCH_GAP,
  registeredZones,
  scramKey,
  shardsRemark,
  skippedOffsets,
  skippedRecordsValue,
  type TopicImage,
  targetReplicas,
  topicConfigValue,
  topicMirrorState,
} from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { DRAINED_ZONES, integerValue, PREFERRED_ZONES, SKIPPED_RECORDS, TOPIC_CONFIGS } from '@moldau/settings';
import type { OpenPoint } from '../points/point-access.ts';
import { portableConfigs, type TopicOfManifests } from '../topic-maker.ts';
import { retentionAfterReturn } from '../topic-template.ts';

/**
 * The restored cluster skips this many producer ids. The old cluster gave out more after the restore point, and their
 * producers may still be running.
 */
const PRODUCER_ID_GAP = 2 ** 32;
/** The most names that one warning of a restore lists. */
const NAMES_MAX = 5;
/** If a restore point is older than this fraction of a topic's `retention.ms`, the restore raises that config. */
const EXPIRED_SHARE = 0.1;
const ZONES = 'min.insync.zones';

export interface RestorePlan {
  readonly configs: ReadonlyMap<string, string>;
  readonly nextProducerId: number;
  /** The teams, ACLs, users, quotas and group configs. Teams and ACLs come before users. */
  readonly settings: readonly MetadataRecord[];
  /**
   * The topics to create. Internal topics come last, so that groups find no coordinator until all other topics exist,
   * and no coordinator loads offsets of a topic that does not exist yet.
   */
  readonly topics: readonly (TopicOfManifests & { readonly partitions: number })[];
  readonly warnings: readonly string[];
}

interface Target {
  readonly image: ClusterImage;
  readonly hasAuthorizer: boolean;
  /** The age of the restore point when the restore began. */
  readonly ageMs: number;
}

/** Adds a name to the warning that begins with this sentence. */
type Warn = (sentence: string, name: string) => void;

/** @throws RequestError */
export function planRestore(point: OpenPoint, target: Target): RestorePlan {
  const named = new Map<string, Set<string>>();
  const warn: Warn = (sentence, name) => getOrCreate(named, sentence, () => new Set()).add(name);
  const settings = settingsOf(point.image, target, warn);
  const configs = clusterConfigsOf(point, target.image, warn);
  const topics = topicsOf(point, { ...target, image: withClusterConfigs(target.image, configs) }, warn);
  const warnings = [...named].map(([sentence, names]) => `${sentence}: ${namesText([...names])}.`);
  return { configs, nextProducerId: point.image.nextProducerId + PRODUCER_ID_GAP, settings, topics, warnings };
}

export function namesText(names: readonly string[]): string {
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
  return names.toSorted().slice(0, NAMES_MAX).join(', ') + more;
}

/**
 * Returns the metadata records of the restore point that are taken over unchanged. Whatever the new cluster has set
 * itself is kept.
 */
function settingsOf(old: ClusterImage, { image, hasAuthorizer }: Target, warn: Warn): MetadataRecord[] {
  const ownUsers = new Set<string>();
  for (const own of image.credentials.values())
    if (!bytesEqual(own.storedKey, old.credentials.get(scramKey(own))?.storedKey ?? new Uint8Array()))
      ownUsers.add(own.user);
  for (const own of image.acls.values())
    if (own.permission === 'allow' && !old.acls.has(own))
      warn('This cluster has ACLs of its own, which also give access to restored data. They are for', own.principal);
  for (const own of allMemberships(image.teams))
    if (!isMember(old.teams, own)) warn('These teams keep the further members that they have here', own.team);
  const drop = (sentence: string, name: string): false => {
    warn(sentence, name);
    return false;
  };
  const isTaken = ({ record }: MetadataRecord): boolean => {
    switch (record?.kind) {
      case 'acl':
        if (!hasAuthorizer) warn('This cluster has no authorizer, so it ignores the ACLs of', record.value.principal);
        return !image.acls.has(record.value);
      case 'membership':
        return !isMember(image.teams, record.value);
      case 'declaredList':
        return !image.declaredLists.has(declaredListKey(record.value));
      case 'scramCredential':
        return (
          !ownUsers.has(record.value.user) ||
          drop('These users keep the password that they have here', record.value.user)
        );
      case 'clientQuota': {
        const { entity, key, value } = record.value;
        const own = image.quotas.get(quotaEntityKey(quotaEntityOf(entity)))?.values.get(key) ?? value;
        const of = entity.map(({ type, name = '(default)' }) => `${type} ${name}`).join(' with ');
        return own === value || drop('These clients keep the quota that they have here', of);
      }
      case 'config': {
        const { resourceType: type, resourceName, name, value } = record.value;
        if (type === 'broker') return drop('Configs of single brokers are not restored', name);
        if (type !== 'group') return false;
        const own = valuesOf(image, { type, name: resourceName }).get(name) ?? value;
        return own === value || drop('These groups keep the configs that they have here', resourceName);
      }
      // Delegation tokens are dropped: one may have been revoked since the restore point, and its owner can get
      // another.
      case 'delegationToken':
        return drop('Delegation tokens are not restored. Their owners are', record.value.owner);
      // The peer knows only the old cluster, and the restored topics are writable.
      case 'mirror':
        return (
          (record.value.fence?.state === 'final' || Boolean(record.value.fence?.movedTopics.length)) &&
          drop(
            'Another cluster had taken over the topics of these mirrors, and may have newer records',
            record.value.name,
          )
        );
      // The restored copies end elsewhere.
      case 'mirrorPoint':
        return false;
      case 'featureLevel': {
        const { name, level } = record.value;
        if (level <= (image.features.get(name) ?? 0)) return false;
        throw new RequestError('UNSUPPORTED_VERSION', `The point needs ${requiredLevel(level)}`);
      }
      // Other parts of the plan restore these kinds of records, as well as the configs of topics and of the cluster.
      case 'topic':
      case 'partition':
      case 'tier':
      case 'queue':
      case 'producerIds':
        return false;
      // The new cluster has its own identity, brokers and cluster folder.
      case 'cluster':
      case 'registerBroker':
      case 'brokerState':
      case 'stopReservation':
      case 'voterSeat':
      case 'store':
        return false;
      // These records describe changes, so a snapshot of the metadata never contains them.
      case 'partitionChange':
      case 'unregisterBroker':
      case 'removeTopic':
      case 'removeAcl':
      case 'removeMembership':
      case 'removeScramCredential':
      case 'removeDelegationToken':
      case 'removeStopReservation':
      case undefined:
        return false;
      default:
        return unreachable(record);
    }
  };
  return [...imageToBatches(old)].flatMap(({ records }) => records.filter(isTaken));
}

/**
 * Returns the cluster configs to restore. If both the old and the new cluster have a value, one that was set at run
 * time wins over one from a node's config file. If both values have the same kind of origin, the new cluster's value
 * wins.
 */
function clusterConfigsOf({ image: old, manifests }: OpenPoint, image: ClusterImage, warn: Warn): Map<string, string> {
  const of = (cluster: ClusterImage, type: 'cluster' | 'founding'): ReadonlyMap<string, string> =>
    valuesOf(cluster, { type, name: '' });
  const configs = new Map<string, string>();
  for (const [name, value] of new Map([...of(old, 'founding'), ...of(old, 'cluster')])) {
    const own =
      of(image, 'cluster').get(name) ?? (of(old, 'cluster').has(name) ? undefined : of(image, 'founding').get(name));
    if (own === undefined) configs.set(name, value);
    else if (own !== value) warn('These cluster configs keep the value that they have here', name);
  }
  for (const zone of listValue(configs.get(DRAINED_ZONES) ?? '')) warn('These zones are no longer drained', zone);
  configs.delete(DRAINED_ZONES);
  if (dropForeignZones(configs, image))
    warn('This cluster has other zones, so these cluster configs are not restored', PREFERRED_ZONES);
  const { brokers, zones } = roomOf(image);
  for (const [name, max] of Object.entries({ 'default.replication.factor': brokers, [ZONES]: zones })) {
    if (integerValue(configs.get(name) ?? '0') <= max) continue;
    configs.set(name, String(max));
    warn('This cluster has fewer brokers or zones, so these cluster configs are lowered', `${name}=${max}`);
  }
  if (!configs.has(SKIPPED_RECORDS)) return configs;
  // The config lists offsets of internal topics that coordinators skip. Keep only those below the end of the restored
  // partition, because the higher offsets will belong to new records.
  const internal = [...old.topics.values()].filter(({ name }) => isInternalTopic(name));
  const skipped = internal.flatMap(({ name: topic, tierId }) =>
    (manifests.get(tierId) ?? []).flatMap(({ truncation, end }, partition) => {
      const offsets = [...skippedOffsets(old, { topic, partition })].filter(
        (offset) => offset < (truncation?.end ?? end),
      );
      return skippedRecordsValue({ topic, partition }, offsets) || [];
    }),
  );
  return configs.set(SKIPPED_RECORDS, skipped.join());
}

/** Removes a preference for leaders that names a zone which this cluster lacks. Returns whether it did. */
function dropForeignZones(configs: Map<string, string>, image: ClusterImage): boolean {
  const isForeign = listValue(configs.get(PREFERRED_ZONES) ?? '').some(
    (zone) => !registeredZones(image).includes(zone),
  );
  return isForeign && configs.delete(PREFERRED_ZONES);
}

/** Plans the topics to create. @param target the new cluster, with the restored cluster configs already applied */
function topicsOf({ image: old, manifests, leftOut }: OpenPoint, target: Target, warn: Warn): RestorePlan['topics'] {
  const { image, ageMs } = target;
  const { brokers, zones, remark } = roomOf(image);
  const otherDefaults = TOPIC_CONFIGS.filter(
    ({ scopes, defaultName, defaultValue }) =>
      scopes.includes('cluster') &&
      defaultName !== PREFERRED_ZONES &&
      defaultValue !== undefined &&
      clusterConfigValue(old, defaultName) !== clusterConfigValue(image, defaultName),
  );
  const configsOf = (topic: string, zonesMax: number): Map<string, string> => {
    const before = (name: string): string => topicConfigValue(old, topic, name);
    const configs = portableConfigs(valuesOf(old, { type: 'topic', name: topic }));
    // Where the new cluster has another default, set the old value on the topic, since a different default for
    // retention or compaction could delete records.
    for (const { name } of otherDefaults.filter(({ name }) => !configs.has(name))) {
      configs.set(name, before(name));
      warn('This cluster has other defaults, so these configs are set on the topics with their old values', name);
    }
    if (dropForeignZones(configs, image))
      warn(`This cluster has other zones, so these topics lose their ${PREFERRED_ZONES}`, topic);
    if (integerValue(before(ZONES)) > zonesMax) {
      configs.set(ZONES, String(zonesMax));
      warn(`This cluster has fewer zones, so these topics have a lower ${ZONES}`, topic);
    }
    if (topicMirrorState(old, topic) !== 'none')
      warn('These topics are no longer mirrored, and accept records from producers', topic);
    return configs;
  };
  const planned = ({ name, topicId, tierId, partitions }: TopicImage): RestorePlan['topics'][number] => {
    const replicas = partitions.reduce((max, each) => Math.max(max, targetReplicas(each).length), 1);
    if (replicas > brokers)
      warn(`This cluster has ${counted(brokers, 'broker')}${remark}, so these topics have fewer replicas`, name);
    const replicationFactor = Math.min(replicas, brokers);
    const configs = configsOf(name, Math.min(zones, replicationFactor));
    const own = (manifests.get(tierId) ?? []).map((manifest) => ({
      ...manifest,
      leaderEpoch: manifest.leaderEpoch + RESTORE_EPOCH_GAP,
    }));
    const queues = queueRecordsOf(old, name);
    const topic = { name, configs, queues, replicationFactor, partitions: partitions.length, manifests: own };
    // A topic that starts empty gets a new id, so that the old offsets of groups do not apply to it.
    if (topic.manifests.length === 0) return topic;
    const retentionMs = integerValue(topicConfigValue(old, name, 'retention.ms'));
    const deletes = listValue(topicConfigValue(old, name, 'cleanup.policy')).includes('delete') && retentionMs >= 0;
    if (deletes && ageMs > retentionMs * EXPIRED_SHARE && topic.manifests.some(({ bytes }) => bytes > 0)) {
      configs.set('retention.ms', String(retentionAfterReturn({ retentionMs, ageMs })));
      warn('Records would expire at once, so these topics have a higher retention.ms', name);
    }
    return { ...topic, topicId };
  };
  for (const { topic } of leftOut) warn('The point has left out these topics, which start empty', topic);
  return [...old.topics.values()]
    .filter(({ name, tierId }) => !isInternalTopic(name) || manifests.has(tierId))
    .sort((left, right) => Number(isInternalTopic(left.name)) - Number(isInternalTopic(right.name)))
    .map(planned);
}

/** Returns how many brokers and zones can take replicas. A unit counts once. Brokers that are down count too, as for any new topic. */
function roomOf(image: ClusterImage): { readonly brokers: number; readonly zones: number; readonly remark: string } {
  const usable = [...image.brokers.values()].filter(({ brokerId }) => !isCordoned(image, brokerId));
  const racks = new Set(usable.flatMap(({ rack }) => rack || []));
  return { brokers: Math.max(countDomains(usable), 1), zones: Math.max(racks.size, 1), remark: shardsRemark(usable) };
}

function valuesOf(image: ClusterImage, resource: ConfigResource): ReadonlyMap<string, string> {
  return image.configs.get(configResourceKey(resource))?.values ?? new Map();
}

function withClusterConfigs(image: ClusterImage, configs: ReadonlyMap<string, string>): ClusterImage {
  const records = [...configs].map(
    ([name, value]): MetadataRecord => ({
      record: { kind: 'config', value: { resourceType: 'cluster', resourceName: '', name, value } },
    }),
  );
  const batch = { version: METADATA_BATCH_VERSION, records, timestampMs: 0 };
  return applyBatch(image, batch, { offset: image.offset + 1, epoch: image.epoch }).image;
}
