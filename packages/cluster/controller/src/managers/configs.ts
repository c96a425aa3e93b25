import { configConflict, listValue, RequestError, topicConflict } from '@moldau/base';
import {
  applyBatch,
  type ClusterImage,
  type ConfigResource,
  checkMirrorGuard,
  configResourceKey,
  cordonProblem,
  describeConfigs,
  groupConfigProblem,
  leaderZonesProblem,
  METADATA_BATCH_VERSION,
  mirrorConfigProblem,
  partitionsAfterMinIsrChange,
  skippedRecordsProblem,
  stallTimeProblem,
  topicByName,
  topicConfig,
  topicConfigValue,
  topicDurability,
  topicMirrorState,
} from '@moldau/metadata';
import {
  type AlterConfigsRequest,
  type AlterConfigsResponse,
  ConfigChange,
  type MetadataRecord,
  type Outcome,
} from '@moldau/proto';
import { configDefinition, configProblem, keptValue } from '@moldau/settings';
import { affectedTopics } from './affected-topics.ts';
import { backupChanges } from './backup-switch.ts';
import {
  attempt,
  type Decision,
  type DecisionContext,
  electable,
  OK,
  partitionChanges,
  rejection,
} from './decision.ts';
import { addedRiskProblem } from './internal-configs.ts';
import { changedKeyIndexProblem, keptForKeyIndex } from './key-indexes.ts';
import { keptByConfigs, openingProblem } from './mirror-fences.ts';
import { keptForQueues, listingProblem, queueChanges } from './queue-configs.ts';
import { changedQueueProblem, GROUP_ID_LENGTH_MAX } from './queues.ts';
import { tierChanges, tieringProblem, withStore } from './tiers.ts';
import { raisedZonesProblem } from './zones.ts';

/** Applies or rejects all changes of one resource together, in the order in which the resources are first named. */
export function alterConfigs(
  image: ClusterImage,
  request: Omit<AlterConfigsRequest, 'force'>,
  { random }: DecisionContext,
): Decision<AlterConfigsResponse> {
  checkMirrorGuard(image, request.guard);
  const rejections = new Map<string, Outcome>();
  const taken: ConfigChange[] = [];
  const isOfMirror = request.guard !== undefined;
  let changed = image;
  for (const [key, alteration] of alterations(request)) {
    const { type, name } = alteration.resource;
    let after = changed;
    const changes = attempt(() => {
      const asked = plainChanges(changed, alteration);
      after = withConfigs(changed, asked);
      const following = [
        ...backupChanges(after, asked),
        ...(isOfMirror ? [] : queueChanges(after, alteration.resource, asked)),
      ];
      if (following.length > 0) after = withConfigs(after, following);
      return [...asked, ...following];
    });
    const problem =
      changes instanceof RequestError
        ? changes
        : ((type === 'topic' ? changedKeyIndexProblem({ before: changed, after }, name) : undefined) ??
          durabilityProblem(changed, after, changes) ??
          raisedZonesProblem({ before: changed, after }, changes) ??
          changedQueueProblem({ before: changed, after }, changes) ??
          (type === 'topic' && !isOfMirror
            ? listingProblem(changed, name, topicConfig(after, name).queueGroups)
            : undefined) ??
          (type === 'topic'
            ? (openingProblem({ before: changed, after }, name) ??
              tieringProblem(changed, name, (config) => topicConfigValue(after, name, config)))
            : undefined) ??
          addedRiskProblem({ before: changed, after }));
    if (problem !== undefined || changes instanceof RequestError) {
      rejections.set(key, rejection(problem?.code ?? 'INVALID_CONFIG', problem?.message ?? ''));
      continue;
    }
    changed = after;
    taken.push(...changes);
  }
  const topics = new Set(
    taken.flatMap(({ resourceType, resourceName }) => (resourceType === 'topic' ? resourceName : [])),
  );
  const tiers = [...topics].flatMap((name) => tierChanges(changed, name, random));
  return {
    records: request.validateOnly
      ? []
      : [
          ...configRecords(taken),
          ...keptByConfigs(image, taken),
          ...clearedElrs(changed, taken),
          ...withStore(image, tiers, random),
        ],
    respond: (metadataOffset) => ({
      metadataOffset,
      outcomes: request.changes.map((change) => rejections.get(keyOf(change)) ?? OK),
      resourceOutcomes: request.resources.map((resource) => rejections.get(keyOf(resource)) ?? OK),
    }),
  };
}

/** The requested changes of one resource. */
interface Alteration {
  readonly resource: ConfigResource;
  readonly changes: ConfigChange[];
  replace: boolean;
}

function alterations({
  resources,
  changes,
}: Pick<AlterConfigsRequest, 'resources' | 'changes'>): Map<string, Alteration> {
  const found = new Map<string, Alteration>();
  const of = (named: NamedResource): Alteration => {
    const key = keyOf(named);
    const alteration = found.get(key) ?? { resource: resourceOf(named), changes: [], replace: false };
    found.set(key, alteration);
    return alteration;
  };
  for (const resource of resources) of(resource).replace ||= resource.replace;
  for (const change of changes) of(change).changes.push(change);
  return found;
}

/** Returns the new values and the configs that return to their defaults. @throws RequestError */
function plainChanges(image: ClusterImage, { resource, changes, replace }: Alteration): ConfigChange[] {
  checkResource(image, resource);
  const plain = changes.map((change) => plainChange(image, resource, change));
  for (const change of plain) checkExpected(image, resource, change);
  for (const { name, value } of plain) {
    const problem =
      configProblem(resource.type, name, value) ??
      skippedRecordsProblem({ name, value }) ??
      leaderZonesProblem(image, resource.name, { name, value }) ??
      cordonProblem({ name, value }) ??
      stallTimeProblem({ name, value }) ??
      groupConfigProblem({ name, value }) ??
      mirrorConfigProblem({ name: resource.name, state: topicMirrorState(image, resource.name) }, { name, value });
    if (problem !== undefined) throw new RequestError('INVALID_CONFIG', problem);
  }
  // Of several changes of one config, the last one counts.
  const named = new Map(plain.map((change) => [change.name, change]));
  if (!replace) return [...named.values()];
  const own = [...(image.configs.get(configResourceKey(resource))?.values.keys() ?? [])];
  const kept = [...keptForQueues(image, resource, own), ...keptForKeyIndex(image, resource)];
  const others = own.filter(
    (name) => !named.has(name) && !kept.includes(name) && configDefinition(resource.type, name)?.isManaged !== true,
  );
  const of = { resourceType: resource.type, resourceName: resource.name };
  return [...named.values(), ...others.map((name) => ConfigChange.create({ ...of, name }))];
}

/** @throws RequestError */
function checkExpected(image: ClusterImage, resource: ConfigResource, change: ConfigChange): void {
  const { name, value = null, expectedTopic, expectedValue } = change;
  const conflict =
    topicConflict(resource.name, {
      expected: expectedTopic?.topicId,
      present: topicByName(image, resource.name)?.topicId,
    }) ??
    (expectedValue &&
      configConflict(name, {
        expected: expectedValue.value ?? null,
        present:
          describeConfigs(image, resource).find((each) => each.name === name && each.source === resource.type)?.value ??
          null,
        wanted: value,
      }));
  if (conflict !== undefined) throw new RequestError('CONFLICT', conflict);
}

/** Resolves appends and subtractions against the value in force. @throws RequestError */
function plainChange(image: ClusterImage, resource: ConfigResource, change: ConfigChange): ConfigChange {
  if (change.listChange === 'unspecified') {
    const { name, value } = change;
    return value === undefined ? change : { ...change, value: keptValue(resource.type, name, value) };
  }
  const found = describeConfigs(image, resource).find(({ name }) => name === change.name);
  // A managed config is described only when it is set.
  const definition = found?.definition ?? configDefinition(resource.type, change.name);
  if (definition?.type.kind !== 'list') {
    const message = `${change.name} of a ${resource.type} is not a list: set it, or put it back to its default.`;
    throw new RequestError('INVALID_CONFIG', message);
  }
  const items = listValue(change.value ?? '');
  const kept = listValue(found?.value ?? '').filter((item) => !items.includes(item));
  const value = change.listChange === 'append' ? appended(listValue(found?.value ?? ''), items) : kept;
  return { ...change, value: value.join(','), listChange: 'unspecified' };
}

function appended(before: readonly string[], items: readonly string[]): string[] {
  return [...new Set([...before, ...items])];
}

/** @throws RequestError */
function checkResource(image: ClusterImage, { type, name }: ConfigResource): void {
  if (type === 'topic' && topicByName(image, name) === undefined)
    throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', `There is no topic "${name}". Check the name.`);
  if (type === 'broker' && !/^\d{1,9}$/.test(name)) {
    throw new RequestError(
      'INVALID_REQUEST',
      `"${name}" is not a broker id. Give a number; the default of all brokers is set on the cluster.`,
    );
  }
  if (type === 'broker' && !image.brokers.has(Number(name)))
    throw new RequestError('BROKER_ID_NOT_REGISTERED', `Broker ${name} is not registered. Start it first.`);
  if (type === 'cluster' && name !== '')
    throw new RequestError('INVALID_REQUEST', `The cluster has no name, but "${name}" was given. Leave it empty.`);
  if (type === 'group' && (name === '' || name.length > GROUP_ID_LENGTH_MAX))
    throw new RequestError('INVALID_REQUEST', `A group id has 1 to ${GROUP_ID_LENGTH_MAX} characters. Check the name.`);
  if (type === 'unspecified' || type === 'founding') {
    const message = 'Resources of this type have no configs. Give topic, group, broker or cluster.';
    throw new RequestError('INVALID_REQUEST', message);
  }
}

/**
 * Refuses to make a `replicated` topic `flushed`. Its acknowledged records may be in memory only. After the next crash
 * that leaves a directory intact, a replica of a `flushed` topic would stay eligible as leader without those records.
 * The change would be safe once every replica had flushed past the high watermark of the change, but the controller
 * does not learn of that.
 */
function durabilityProblem(
  before: ClusterImage,
  after: ClusterImage,
  changes: readonly ConfigChange[],
): RequestError | undefined {
  const ofDurability = changes.filter(({ name }) => name === 'durability');
  const topics = affectedTopics(before, ofDurability).map(({ name }) => name);
  const harmed = topics.find(
    (name) => topicDurability(before, name) === 'replicated' && topicDurability(after, name) === 'flushed',
  );
  if (harmed === undefined) return undefined;
  const message = `Topic ${harmed} has durability=replicated, so acknowledged records may not be on disk yet: it cannot become flushed. Create another topic and copy the records. To change the default of the cluster, first set durability=replicated on the topic itself.`;
  return new RequestError('INVALID_CONFIG', message);
}

/** Returns the records that clear the ELRs. With a lower minimum, high watermarks advance without ELR members. */
function clearedElrs(after: ClusterImage, changes: readonly ConfigChange[]): MetadataRecord[] {
  if (!changes.some(({ name }) => name === 'min.insync.replicas' || name === 'min.insync.zones')) return [];
  return partitionChanges(partitionsAfterMinIsrChange(after, electable(after)));
}

/** Returns the image after these changes. */
function withConfigs(image: ClusterImage, changes: readonly ConfigChange[]): ClusterImage {
  return withRecords(image, configRecords(changes));
}

/** Returns the image after these records. */
export function withRecords(image: ClusterImage, records: readonly MetadataRecord[]): ClusterImage {
  const batch = { version: METADATA_BATCH_VERSION, records, timestampMs: 0 };
  return applyBatch(image, batch, { offset: image.offset + 1, epoch: image.epoch }).image;
}

export function configRecords(changes: readonly ConfigChange[]): MetadataRecord[] {
  return changes.map(({ resourceType, resourceName, name, value }) => ({
    record: { kind: 'config', value: { resourceType, resourceName, name, value } },
  }));
}

type NamedResource = Pick<ConfigChange, 'resourceType' | 'resourceName'>;

function resourceOf({ resourceType, resourceName }: NamedResource): ConfigResource {
  return { type: resourceType, name: resourceName };
}

function keyOf(named: NamedResource): string {
  return configResourceKey(resourceOf(named));
}
