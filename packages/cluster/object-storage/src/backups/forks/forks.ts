/** Creates a topic from the records of an existing topic, of a deleted one, or of one in a restore point. */
import { quoted, RequestError, randomUuid, type TopicId, topicCompaction } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import {
  type ClusterImage,
  countDomains,
  isCordoned,
  isInternalTopic,
  shardsRemark,
  type TopicImage,
  topicByName,
  topicConfig,
  topicConfigValue,
} from '@moldau/metadata';
import {
  type DeletedTopicList,
  ForkTopicRequest,
  type GroupPositions,
  type MadeTopicResponse,
  type PointSource,
  type PurgeDeletedTopicRequest,
  type TopicTemplate,
  type UndeleteTopicRequest,
} from '@moldau/proto';
import { manifestName } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator, CoordinatorTask } from '../../coordinator/coordinator-task.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { pointsOf } from '../../formats/point-objects.ts';
import type { Scrub } from '../../scrub/scrub.ts';
import { withTruncation } from '../../uploads/tree/truncation.ts';
import { findPoint, holdPoint, openPoint } from '../points/point-access.ts';
import { TopicMaker } from '../topic-maker.ts';
import {
  changesValidation,
  checkGivenConfigs,
  configsFrom,
  retentionAfterReturn,
  templateOf,
  withOwnQueues,
} from '../topic-template.ts';
import { type Deleted, DeletedTopics } from './deleted-topics.ts';
import { Deletions } from './deletions.ts';
import { compactionReach, type Finding, survey } from './fork-survey.ts';
import { Positions, positionsWithin } from './group-positions.ts';
import { LAST_UPLOAD_MS_MAX, LastUploads } from './last-uploads.ts';
import { OpenTransactions } from './open-transactions.ts';

const DAMAGED = 'Some records of its source are damaged in the bucket. A consumer gets an error there. See moldau why.';

interface Source {
  readonly template: TopicTemplate;
  /** The time of the state that the new topic gets; undefined for the present. */
  readonly asOfMs: number | undefined;
  /**
   * Whether the source is known to have the last value of every key at the end of its manifests, despite compaction.
   * That is so for a restore point, which chooses such an end, and for a deleted topic, which has no later records.
   */
  readonly isWhole: boolean;
  /**
   * Returns the partition manifests. Garbage collection is sure to keep their objects only until the caller's next
   * `await`.
   *
   * @throws RequestError
   */
  readonly manifests: () => readonly PartitionManifest[];
  readonly warnings: readonly string[];
  /** Warnings about things that the user asked for and the new topic lacks. */
  readonly omissions?: readonly string[];
  /** The offsets that the groups get in the new topic. */
  readonly positions?: GroupPositions | undefined;
}

/**
 * Serves forks, undeletes, and deletions of tiered topics. Its methods throw RequestError, and errors of object
 * storage.
 */
export class Forks implements CoordinatorTask {
  readonly deleted: DeletedTopics;
  readonly deletions: Deletions;
  readonly #positions: Positions;
  readonly #coordinator: ActiveCoordinator;
  readonly #uploads: LastUploads;
  readonly #maker: TopicMaker;
  readonly #scrub: Scrub;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels, scrub: Scrub) {
    this.#coordinator = coordinator;
    this.#scrub = scrub;
    this.#uploads = new LastUploads(coordinator, channels);
    this.#maker = new TopicMaker(coordinator, 'fork');
    this.deleted = new DeletedTopics(coordinator);
    const transactions = new OpenTransactions(coordinator, channels);
    this.#positions = new Positions(coordinator, channels, transactions);
    const parts = { deleted: this.deleted, uploads: this.#uploads, transactions, positions: this.#positions };
    this.deletions = new Deletions(coordinator, parts);
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  runDue(): void {
    this.#maker.runDue();
    this.deleted.runDue();
  }

  async fork(request: ForkTopicRequest): Promise<MadeTopicResponse> {
    this.#check(request);
    const isLiving = request.pointId === '' && ['', this.#image.storeId].includes(request.storeId);
    return await this.#make(await (isLiving ? this.#living(request) : this.#inPoint(request)), request);
  }

  /** Lists the deleted topics with this name, or all if it is empty. */
  listDeleted(name: string): DeletedTopicList {
    return this.deleted.list(name, (topic) => this.#omissionsOf(topic));
  }

  async undelete({ name, topicId, newName, configs }: UndeleteTopicRequest): Promise<MadeTopicResponse> {
    const request = ForkTopicRequest.create({ source: name, name: newName || name, configs });
    this.#check(request);
    const found = this.deleted.find({ name, topicId });
    const { template, deletedMs: asOfMs } = found;
    const manifests = (): PartitionManifest[] =>
      this.#manifestsOf(this.deleted.find({ name, topicId: found.topicId }).tierId, template);
    // Treat an undelete under another name as a copy: it restores no group offsets, and the deleted topic stays
    // available. The creator of a copy must not be able to commit offsets for other people's groups.
    const isReturn = request.name === name;
    const positions = isReturn ? this.deleted.positionsOf(found) : undefined;
    const omissions = this.#omissionsOf(found);
    if (isReturn && positions === undefined && found.positionsParts !== undefined)
      omissions.push('The offsets of its groups are lost.');
    const source = { template, asOfMs, isWhole: true, manifests, warnings: [], omissions, positions };
    const made = await this.#make(source, request);
    if (isReturn) this.deleted.returned(found.topicId);
    return made;
  }

  /**
   * Drops a deleted topic for good. Resolves once the cluster manifest is saved, so that the topic stays gone even if
   * the storage coordinator reloads its state from the bucket.
   */
  async purge(request: PurgeDeletedTopicRequest): Promise<void> {
    await this.deleted.forget([this.deleted.find(request).topicId]);
    await this.#coordinator.save();
  }

  async describePointSource({ source, storeId, pointId }: ForkTopicRequest): Promise<PointSource> {
    const { context } = this.#coordinator;
    const { entry } = await findPoint(context, { folder: storeId, point: pointId });
    const point = await openPoint(context, entry);
    const [then, now] = [topicByName(point.image, source), topicByName(this.#image, source)];
    const stored = then !== undefined && then.tierId === now?.tierId ? point.manifests.get(then.tierId) : undefined;
    const compaction = topicCompaction((name) => topicConfigValue(point.image, source, name));
    const isIntact = (old: PartitionManifest, partition: number): boolean => {
      const manifest = this.#coordinator.state.manifests.get(
        manifestName({ tierId: now?.tierId ?? '', partition }),
      )?.manifest;
      return (
        manifest !== undefined &&
        manifest.start <= old.start &&
        compactionReach(manifest, compaction) <= compactionReach(old, compaction)
      );
    };
    return {
      acls: { acls: point.image.acls.matching('topic', source) },
      isCurrent: stored?.every(isIntact) === true,
      isSuperseded: this.deleted
        .named(source)
        .some(({ topicId, deletedMs }) => topicId !== then?.topicId && deletedMs > entry.timeMs),
    };
  }

  /** Validates the request, before anything is uploaded or pinned. */
  #check({ source, name, configs }: ForkTopicRequest): void {
    checkGivenConfigs(configs);
    const internal = [source, name].find(isInternalTopic);
    if (internal !== undefined)
      throw new RequestError(
        'INVALID_TOPIC_EXCEPTION',
        `Brokers store their own state in ${internal}. Name another topic.`,
      );
    if (topicByName(this.#image, name) !== undefined)
      throw new RequestError(
        'TOPIC_ALREADY_EXISTS',
        `Topic '${name}' already exists. An earlier attempt may have made it; otherwise choose another name.`,
      );
  }

  async #living({ source, timeMs }: ForkTopicRequest): Promise<Source> {
    const { tierId } = this.#uploading(source);
    const { clock } = this.#coordinator.context;
    const { whole, lacks } = await this.#uploads.reach(
      { tierIds: [tierId], awaitsMarkers: true },
      clock.nowMs() + LAST_UPLOAD_MS_MAX,
    );
    if (whole[0] === undefined) throw tryAgain(source, lacks.get(tierId) ?? 'it has been replaced');
    const template = templateOf(this.#image, whole[0]);
    const { recoveryId } = this.#coordinator.state.summary;
    const manifests = (): PartitionManifest[] => {
      const isSame =
        this.#uploading(source).tierId === tierId && this.#coordinator.state.summary.recoveryId === recoveryId;
      if (!isSame) throw tryAgain(source, 'its copy in the bucket has been replaced');
      return this.#manifestsOf(tierId, template);
    };
    const isAhead = timeMs !== undefined && timeMs > clock.wallMs();
    return {
      template,
      asOfMs: undefined,
      isWhole: false,
      manifests,
      warnings: isAhead ? ['The time is in the future, so the fork has the records up to now.'] : [],
      omissions: this.#knownDamage(tierId),
    };
  }

  #uploading(name: string): TopicImage {
    const topic = topicByName(this.#image, name);
    if (topic === undefined)
      throw new RequestError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `There is no topic ${quoted(name)}. Check the name, undelete it, or name a restore point.`,
      );
    if (topic.tierId !== '' && !topicConfig(this.#image, name).isCopyDisabled) return topic;
    const config = topic.tierId === '' ? 'remote.storage.enable=true' : 'remote.log.copy.disable=false';
    throw new RequestError(
      'INVALID_REQUEST',
      `A fork needs the records of ${name} in the bucket. First set ${config} on that topic.`,
    );
  }

  async #inPoint({ source, storeId, pointId, timeMs = 0, hidesBackups }: ForkTopicRequest): Promise<Source> {
    const { context } = this.#coordinator;
    const found = await findPoint(context, { folder: storeId, point: pointId });
    const { id, timeMs: asOfMs } = found.entry;
    const point = await openPoint(context, found.entry);
    const topic = topicByName(point.image, source);
    const stored = topic && point.manifests.get(topic.tierId);
    if (topic === undefined || stored === undefined) {
      const reason = point.leftOut.find((each) => each.topic === source)?.reason ?? 'there was no such topic';
      throw new RequestError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `The restore point ${id} lacks ${quoted(source)}: ${reason}.`,
      );
    }
    const check = await holdPoint(this.#coordinator, found);
    const manifests = (): readonly PartitionManifest[] => {
      check();
      return stored;
    };
    const warnings =
      timeMs > asOfMs ? [`It ends at the restore point ${id}, which is earlier than the requested time.`] : [];
    const damage = hidesBackups ? found.warnings.map(() => 'Its restore point may be damaged.') : found.warnings;
    const template = templateOf(point.image, topic);
    return {
      // A topic that was read-only because of another cluster's mirror is writable here.
      template: { ...template, isReadOnly: template.isReadOnly && found.folder === this.#image.storeId },
      asOfMs,
      isWhole: true,
      manifests,
      warnings: [...damage, ...warnings],
      omissions: found.entry.damaged.some((each) => each.topic === source) ? [DAMAGED] : [],
    };
  }

  #omissionsOf({ tierId, template }: Deleted): string[] {
    const omissions = this.#knownDamage(tierId);
    if (template.configs.get('remote.log.copy.disable') === 'true')
      omissions.push('The topic lacks the records that were produced after remote.log.copy.disable was set.');
    return omissions;
  }

  #knownDamage(tierId: string): string[] {
    return this.#scrub.hasLossIn(tierId) ? [DAMAGED] : [];
  }

  #manifestsOf(tierId: string, { name, partitionCount }: TopicTemplate): PartitionManifest[] {
    this.#coordinator.checkReady();
    return Array.from({ length: partitionCount }, (_, partition) => {
      const manifest = this.#coordinator.state.manifests.get(manifestName({ tierId, partition }))?.manifest;
      if (manifest === undefined)
        throw tryAgain(name, `the storage coordinator has no manifest of partition ${partition}`);
      return manifest;
    });
  }

  async #make(source: Source, request: ForkTopicRequest): Promise<MadeTopicResponse> {
    const { context } = this.#coordinator;
    const { name, timeMs } = request;
    const { template, lostQueues } = withOwnQueues(this.#image, source.template, name);
    const { queues } = template;
    const { configs, retention, compaction } = configsFrom(this.#image, template, request.configs);
    const leavesQueues = lostQueues.length > 0;
    const isChosen = [...source.template.cleanup.keys()].some((config) => request.configs.has(config));
    const truncatedManifests = (): PartitionManifest[] =>
      source.manifests().map((manifest) => withTruncation(manifest, { timeMs }));
    const surveyed = truncatedManifests();
    const retentionBytes = isChosen || leavesQueues ? retention.retentionBytes : -1;
    const findings = await survey(context, surveyed, { ...retention, retentionBytes, compaction });
    const [warnings, omissions] = [[...source.warnings], [...(source.omissions ?? [])]];
    if (findings.some(({ isDamaged }) => isDamaged) && !omissions.includes(DAMAGED)) omissions.push(DAMAGED);
    const unchecked = findings.filter(({ isDamaged }) => isDamaged === undefined).length;
    if (unchecked > 0)
      omissions.push(
        `There was no time to check the last records of ${unchecked} of ${findings.length} partitions. If some are damaged, moldau why shows that in two minutes.`,
      );
    const topic = { name, topicId: randomUuid(context.random) };
    const ends = surveyed.map(({ end }) => end);
    const shareStates = source.positions?.shareStates.filter(({ groupId }) => !lostQueues.includes(groupId)) ?? [];
    const positions = source.positions && positionsWithin({ ...source.positions, shareStates }, ends);
    // Store the offsets before the topic exists. A running consumer would otherwise find no committed offset, and reset
    // to the earliest or latest offset.
    if (positions !== undefined && !(await this.#restorePositions(topic, positions)))
      omissions.push('Some groups have no offsets in it: they have reached a limit, or have become share groups.');
    const manifests = truncatedManifests();
    if (timeMs !== undefined) {
      const found = this.#checkTime({ ...request, timeMs }, manifests, findings);
      warnings.push(...found.warnings);
      omissions.push(...found.omissions);
    }
    const isPassed = (manifest: PartitionManifest, partition: number): boolean =>
      compactionReach(manifest, compaction) >
      (timeMs === undefined ? manifest.stableEnd : compactionReach(surveyed[partition] ?? manifest, compaction));
    if (!source.isWhole && manifests.some(isPassed))
      throw tryAgain(request.source, 'its compaction has passed the offset at which the fork would end');

    const asOfMs = Math.min(source.asOfMs ?? Infinity, timeMs ?? Infinity);
    if (findings.some(({ expires }) => expires)) {
      if (isChosen) warnings.push('With the given configs, retention deletes some of its records within an hour.');
      else if (leavesQueues) {
        configs.set('retention.ms', '-1').set('retention.bytes', '-1');
        warnings.push('It has no retention, which would delete the jobs that only the queues of its source have kept.');
      } else if (asOfMs < Infinity) {
        const raisedMs = retentionAfterReturn({ ...retention, ageMs: context.clock.wallMs() - asOfMs });
        configs.set('retention.ms', String(raisedMs));
        warnings.push(
          `Its retention.ms is ${raisedMs} instead of ${retention.retentionMs}, which would delete records within an hour.`,
        );
      }
    }

    if (leavesQueues)
      warnings.push(`These queues belong to another topic, and do not read it: ${lostQueues.join(', ')}.`);
    if (configs.get('queue.groups') && positions === undefined)
      warnings.push(
        'Its declared queues do not know which jobs were finished, and run them again. To prevent that: moldau queue purge QUEUE',
      );

    const usable = [...this.#image.brokers.values()].filter(({ brokerId }) => !isCordoned(this.#image, brokerId));
    const { replicationFactor = Math.min(source.template.replicationFactor, countDomains(usable)) } = request;
    if (replicationFactor < (request.replicationFactor ?? source.template.replicationFactor))
      warnings.push(
        `Its replication factor is ${replicationFactor}, because this cluster has too few brokers${shardsRemark(usable)}.`,
      );
    if (source.template.isReadOnly && name === request.source) {
      configs.set('mirror.state', 'stopped');
      warnings.push(
        `It is read-only, as it was in its mirror. To write to it: moldau topic config unset ${name} mirror.state`,
      );
    }
    await this.#maker.make([{ ...topic, configs, queues, replicationFactor, manifests }]);
    if (positions !== undefined) await this.#confirmOffsets(topic, positions);
    if (topicConfig(this.#image, name).schemaRules !== undefined) {
      if (name !== request.source)
        warnings.push(
          'It validates schemas. Subjects that are named after the topic must be registered for the new name.',
        );
      if (changesValidation(request.configs))
        warnings.push('The records of its source were not validated with the given configs.');
    }
    return {
      metadataOffset: this.#image.offset,
      topicId: topic.topicId,
      partitions: manifests.length,
      warnings: [...omissions, ...warnings],
      hasGroupOffsets: positions !== undefined,
      isPartial: omissions.length > 0,
    };
  }

  async #restorePositions(topic: { name: string; topicId: TopicId }, positions: GroupPositions): Promise<boolean> {
    return await this.#positions.restore(topic, positions).catch((error: unknown) => {
      if (!(error instanceof RequestError) || error.code !== 'COORDINATOR_NOT_AVAILABLE') throw error;
      const message = `topic ${topic.name} cannot get the offsets of its groups now: ${error.message}; try again, or undelete it without them under another name`;
      throw new RequestError(error.code, message, { cause: error });
    });
  }

  /**
   * Stores the groups' offsets once more. Another attempt to undelete may have replaced them with offsets for its own
   * topic id. Now that the topic exists, that cannot happen again.
   */
  async #confirmOffsets(topic: { name: string; topicId: TopicId }, { offsets }: GroupPositions): Promise<void> {
    await this.#positions.restore(topic, { offsets, shareStates: [] }).catch((err: unknown) => {
      if (!(err instanceof RequestError)) throw err;
      this.#coordinator.context.logger.warn('the restored offsets of groups could not be checked', {
        topic: topic.name,
        err,
      });
    });
  }

  /**
   * Returns the warnings for a fork by time.
   *
   * @throws RequestError if the bucket no longer has the topic as it was at that time
   */
  #checkTime(
    { source, storeId, timeMs, hidesBackups }: ForkTopicRequest & { timeMs: number },
    manifests: readonly PartitionManifest[],
    findings: readonly Finding[],
  ): { readonly warnings: string[]; readonly omissions: string[] } {
    const point = pointsOf(storeId === '' && !hidesBackups ? (this.#coordinator.savedEntries ?? []) : []).findLast(
      (each) => each.timeMs <= timeMs,
    );
    const remedy = `Choose a later time, or a restore point${point === undefined ? '' : `: the last one before is ${point.id}`}.`;
    const compacted = findings.find(({ lacksKeys }) => lacksKeys);
    if (compacted !== undefined)
      throw new RequestError(
        'INVALID_REQUEST',
        `Compaction may have removed values that partition ${compacted.partition} of ${source} had at that time. ${remedy}`,
      );
    const inSome = (matches: (finding: Finding) => boolean, fact: string): string[] => {
      const { length } = findings.filter(matches);
      return length === 0 ? [] : [`In ${length} of ${manifests.length} partitions, ${fact}.`];
    };
    const disorder = inSome(
      ({ dropsEarlier }) => dropsEarlier,
      'the fork lacks records from before that time, because they follow one with a later timestamp',
    );
    if (findings.every(({ isEmpty }) => isEmpty))
      throw new RequestError(
        'INVALID_REQUEST',
        `${disorder[0] ?? `Topic ${source} has no records from before that time.`} ${remedy}`,
      );
    const isLost = ({ isEmpty, dropsEarlier, partition }: Finding): boolean =>
      isEmpty && !dropsEarlier && manifests[partition]?.start !== 0;
    return { omissions: disorder, warnings: inSome(isLost, 'all records from before that time are already deleted') };
  }
}

function tryAgain(source: string, reason: string): RequestError {
  return new RequestError('COORDINATOR_NOT_AVAILABLE', `topic ${source} cannot be forked now: ${reason}; try again`);
}
