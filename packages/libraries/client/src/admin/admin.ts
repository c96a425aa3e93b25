import {
  type AbortSignalLike,
  errorCodeFromNumber,
  findUnknownOption,
  type KnownOptions,
  NO_ERROR,
  type OptionName,
  present,
  type RpcChannel,
  type SeriesFilter,
  type SeriesSet,
  type UnaryMethod,
  warnOfUnknownOptions,
} from '@moldau/base';
import {
  ApiService,
  BackupApiService,
  type DescribedScramUser,
  type MetadataResponse,
  type Outcome,
  type QuorumReplica,
  type ScramOutcome,
} from '@moldau/proto';
import { CALL_OPTIONS } from '../call-options.ts';
import { checkList, checkNumber, checkObject, checkPartition, checkPartitions, checkText } from '../checks.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import { deleteRecords } from '../cluster/delete-records.ts';
import { clusterMetadata, describedMetadata, movingMetadata } from '../cluster/described-metadata.ts';
import { checkIsolation, ISOLATION, type Isolation } from '../cluster/isolation.ts';
import { EARLIEST, LATEST, listOffsets } from '../cluster/list-offsets.ts';
import { checkTopicName } from '../cluster/topic-name.ts';
import type { CommittedOffset } from '../coordinator/committed-offset.ts';
import { Coordinator } from '../coordinator/coordinator.ts';
import { fetchCommitted } from '../coordinator/group-offsets.ts';
import { errorFromCall, errorFromWire, type ItemOutcome, MoldauError, PartialFailureError } from '../errors.ts';
import type { PartitionName } from '../partition-name.ts';
import { reportListOf } from '../reports/report-list.ts';
import type { ReportList } from '../reports/report-types.ts';
import { abortable } from '../waiting.ts';
import { decisionOf, sortedAcls, wireAcl, wireFilter } from './acl-admin.ts';
import type { AccessCheck, AccessDecision, Acl, AclFilter, NewAcl } from './acl-types.ts';
import {
  ACCESS_OPTIONS,
  ACL_OPTIONS,
  EVENT_OPTIONS,
  GROWTH_OPTIONS,
  NEW_TOPIC_OPTIONS,
  PASSWORD_OPTIONS,
  PROBLEM_OPTIONS,
  SERIES_OPTIONS,
} from './admin-option-names.ts';
import type {
  ClusterDescription,
  ConfigAlteration,
  ConfigDescription,
  ConfigTarget,
  CreatedTopicInfo,
  FeaturesDescription,
  LogDirDescription,
  NewTopicSpec,
  OffsetSpec,
  OngoingReassignment,
  PartitionGrowth,
  PartitionMove,
  PartitionOffset,
  QuorumDescription,
  QuorumMember,
  RecordDeletion,
  ReplicaLogDir,
  ReplicaLogDirMove,
  ReplicaSize,
  StopAnswer,
  TopicDescription,
  VoterIdentity,
} from './admin-types.ts';
import {
  restoreOf,
  throwFinal,
  type Unversioned,
  verifyBackup,
  wireFork,
  wirePurge,
  wireRestore,
  wireUndelete,
} from './backup-admin.ts';
import type {
  BackupVerification,
  DeletedTopic,
  ForkSpec,
  MadeTopic,
  PointChoice,
  RestoreDescription,
  RestorePoint,
  RestoreSpec,
  StoreDescription,
  UndeleteSpec,
} from './backup-types.ts';
import { alterGroupOffsets, deleteGroup, deleteGroupOffsets, findGroup, listGroups } from './group-admin.ts';
import { type LagOptions, withLags } from './group-lags.ts';
import type { GroupDescription, GroupDescriptions, GroupListing, GroupOffset } from './group-types.ts';
import { LeaderSurvey } from './leader-survey.ts';
import type { ListingOptions } from './list-everywhere.ts';
import { describeGroups } from './many-groups.ts';
import { askMayStop, waitUntilMayStop } from './may-stop.ts';
import { abortOrphanedTransaction, describeOpenTransactions } from './open-transactions.ts';
import { diagnosisOf, wireProblemFilter } from './problem-admin.ts';
import type { ClusterProblem, Diagnosis, ProblemFilter } from './problem-types.ts';
import { describeQueues } from './queue-admin.ts';
import type { QueueDescription } from './queue-types.ts';
import { sortedQuotas, wireAlteration, wireQuotaFilters } from './quota-admin.ts';
import type { QuotaAlteration, QuotaDescription, QuotaEntity } from './quota-types.ts';
import { describeSeries } from './series-admin.ts';
import { pageOf, wireEventFilter } from './timeline-admin.ts';
import type { EventFilter, EventPage } from './timeline-types.ts';
import { abortTransaction, describeTransaction, listTransactions } from './transaction-admin.ts';
import type { OpenTransaction, TransactionDescription, TransactionListing } from './transaction-types.ts';
import { askUpgradedBroker } from './upgraded-broker.ts';
import { describeStorage, describeTraffic, describeUsage, logDirOf } from './usage-admin.ts';
import type { ClusterTraffic, StorageDescription, TopicUsage } from './usage-types.ts';
import { checkNewPassword, type NewPassword, passwordChange, type UserDescription, userOf } from './user-admin.ts';
import { describeWritability, type Writability } from './writability.ts';

export interface AdminOptions {
  readonly signal?: AbortSignalLike | undefined;
  /** Maximum time for all attempts, in ms; default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** Options of changes that can be validated without applying them. */
export interface ChangeOptions extends AdminOptions {
  /** Only validates the change. */
  readonly validateOnly?: boolean | undefined;
}

/** Options of the descriptions of groups. */
export interface GroupDescriptionOptions extends AdminOptions {
  /** Also finds the lag in seconds. The leaders read one batch for each partition that lags. Default false. */
  readonly lagSeconds?: boolean | undefined;
  /** Also counts the records that wait. The leaders read up to 4 MiB for each partition that lags. Default false. */
  readonly lagRecords?: boolean | undefined;
}

/** Options of the lists that several brokers make together. */
export interface ListOptions extends AdminOptions {
  /** Called if a part is still missing after `timeoutMs`. The call then returns the rest. Default: it throws this error. */
  readonly onPartial?: ((error: MoldauError) => void) | undefined;
}

const LIST_OPTIONS: KnownOptions<keyof ListOptions> = { names: { ...CALL_OPTIONS.names, onPartial: true } };
const CHANGE_OPTIONS: KnownOptions<keyof ChangeOptions> = {
  names: { ...CALL_OPTIONS.names, validateOnly: true },
  renamed: { dryRun: 'validateOnly' },
  advice: { waitForLeaders: 'producers and consumers wait for the leaders by themselves' },
};
const GROUP_OPTIONS: KnownOptions<keyof GroupDescriptionOptions> = {
  names: { ...CALL_OPTIONS.names, lagSeconds: true, lagRecords: true },
};

const TIMEOUT_MS = 30_000;
/** Any broker has metadata and configs at hand. One that is frozen must not use up the time of the whole call. */
const QUICK_ATTEMPT_MS = 1_500;

/**
 * After a success, a second attempt of these calls would be rejected. So they end with REQUEST_TIMED_OUT, and the caller
 * must check whether the change was made.
 */
const NOT_REPEATABLE: ReadonlySet<string> = new Set(
  [
    ApiService.createTopics,
    ApiService.deleteTopics,
    ApiService.createPartitions,
    ApiService.alterScramCredentials,
    ApiService.unregisterBroker,
    ApiService.resetStorage,
    ApiService.addVoter,
    ApiService.removeVoter,
    BackupApiService.forkTopic,
    BackupApiService.undeleteTopic,
    BackupApiService.purgeDeletedTopic,
  ].map(({ path }) => path),
);

/** These calls wait for uploads. A second attempt would only begin again. */
const SLOW: ReadonlySet<string> = new Set(
  [BackupApiService.createBackup, BackupApiService.forkTopic, BackupApiService.undeleteTopic].map(({ path }) => path),
);

/**
 * Describes and changes the cluster. A change resolves when it is committed and visible to later calls of this client.
 * Calls for several items throw {@link PartialFailureError} when some items failed; the others are done. If the cluster
 * does not know the outcome of a change, the client does not repeat it where a repetition would be rejected. If the
 * response was lost, the client repeats it, so then it may be rejected.
 */
export class Admin {
  readonly #source: ClientParts;

  constructor(source: ClientParts) {
    this.#source = source;
  }

  /** @throws MoldauError TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION, INVALID_PARTITIONS, INVALID_REPLICATION_FACTOR, INVALID_CONFIG */
  async createTopics(
    topics: readonly NewTopicSpec[],
    options: ChangeOptions = {},
  ): Promise<readonly CreatedTopicInfo[]> {
    this.#checkChange('createTopics', options, CHANGE_OPTIONS);
    checkList('topics', topics);
    for (const topic of topics) this.#warn('createTopics', topic, NEW_TOPIC_OPTIONS);
    checkTopicNames(topics.map(({ name }) => name));
    for (const [index, { partitions, replicationFactor, assignments, configs }] of topics.entries()) {
      checkNumber(`topics[${index}].partitions`, partitions);
      checkNumber(`topics[${index}].replicationFactor`, replicationFactor);
      if (assignments !== undefined) checkList(`topics[${index}].assignments`, assignments);
      if (configs !== undefined) checkObject(`topics[${index}].configs`, configs);
    }
    const request = {
      topics: topics.map((topic) => ({
        name: topic.name,
        partitions: topic.assignments ? 0 : (topic.partitions ?? -1),
        replicationFactor: topic.assignments ? 0 : (topic.replicationFactor ?? -1),
        assignments: topic.assignments ?? [],
        configs: new Map(Object.entries(topic.configs ?? {})),
      })),
      validateOnly: options.validateOnly ?? false,
    };
    const response = await this.#change(ApiService.createTopics, request, options);
    throwRejected(
      topics.map(({ name }) => ({ name, topic: name })),
      response.topics.map((topic) => topic.outcome),
    );
    return response.topics.map(({ topicId, partitions, replicationFactor }, index) => ({
      name: topics[index]?.name ?? '',
      topicId,
      partitions,
      replicationFactor,
    }));
  }

  /** @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION where brokers keep their own state */
  async deleteTopics(names: readonly string[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('deleteTopics', options, CALL_OPTIONS);
    checkList('names', names);
    checkTopicNames(names);
    const response = await this.#change(ApiService.deleteTopics, { names, topicIds: [] }, options);
    throwRejected(
      names.map((name) => ({ name, topic: name })),
      response.outcomes,
    );
    this.#source.metadata.refreshSoon();
  }

  /**
   * Adds partitions to topics. Their number cannot be reduced.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_PARTITIONS
   */
  async createPartitions(topics: readonly PartitionGrowth[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('createPartitions', options, CHANGE_OPTIONS);
    checkList('topics', topics);
    for (const topic of topics) this.#warn('createPartitions', topic, GROWTH_OPTIONS);
    checkTopicNames(topics.map(({ name }) => name));
    for (const [index, { partitions }] of topics.entries()) checkPartition(`topics[${index}].partitions`, partitions);
    const request = {
      topics: topics.map((topic) => ({ ...topic, assignments: topic.assignments ?? [] })),
      validateOnly: options.validateOnly ?? false,
    };
    const response = await this.#change(ApiService.createPartitions, request, options);
    throwRejected(
      topics.map(({ name }) => ({ name, topic: name })),
      response.outcomes,
    );
    // The next record may then go to a new partition.
    if (!request.validateOnly) await abortable(this.#source.metadata.refresh(), options.signal);
  }

  /** Returns the names of all topics, sorted. */
  async listTopics(options: AdminOptions = {}): Promise<readonly string[]> {
    this.#warn('listTopics', options, CALL_OPTIONS);
    const { topics } = await this.#metadata({ topics: [], brokersOnly: false }, options);
    return topics.map((topic) => topic.name).sort();
  }

  /** Describes topics; all of them if no names are given. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  describeTopics(names: readonly string[] = [], options: AdminOptions = {}): Promise<readonly TopicDescription[]> {
    this.#warn('describeTopics', options, CALL_OPTIONS);
    return this.#describeTopics(names, options, describedMetadata);
  }

  async #describeTopics(
    names: readonly string[],
    options: AdminOptions,
    method: typeof describedMetadata,
  ): Promise<readonly TopicDescription[]> {
    checkList('names', names);
    checkTopicNames(names);
    const { topics } = await this.#metadata({ topics: names, brokersOnly: false }, options, method);
    throwRejected(
      topics.map(({ name }) => ({ name, topic: name })),
      topics.map(({ name, errorCode, message }) => ({
        errorCode,
        message: isUnknownTopic(errorCode) ? `topic ${name} does not exist: check its name` : message,
      })),
    );
    return topics.map(({ name, topicId, partitions, minInsyncZones }) => ({
      name,
      topicId,
      ...(minInsyncZones > 1 && { minInsyncZones }),
      partitions: [...partitions].sort((left, right) => left.partition - right.partition),
    }));
  }

  async describeCluster(options: AdminOptions = {}): Promise<ClusterDescription> {
    this.#warn('describeCluster', options, CALL_OPTIONS);
    const { clusterId, controllerId, brokers, restoreId } = await this.#metadata(
      { topics: [], brokersOnly: true },
      options,
      clusterMetadata,
    );
    return {
      clusterId,
      controllerId,
      ...(restoreId !== '' && { restoreId }),
      brokers: [...brokers].sort((left, right) => left.brokerId - right.brokerId),
    };
  }

  /**
   * Describes configurations. Any broker answers, or that of `brokerId`: only a broker itself knows its static settings.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_REQUEST
   */
  async describeConfigs(
    targets: readonly ConfigTarget[],
    options: AdminOptions & { readonly brokerId?: number | undefined } = {},
  ): Promise<readonly ConfigDescription[]> {
    this.#warn('describeConfigs', options, { names: { ...CALL_OPTIONS.names, brokerId: true } });
    checkList('targets', targets);
    const request = { resources: targets.map(({ type, name }) => ({ resourceType: type, resourceName: name })) };
    const { resources } = await (options.brokerId === undefined
      ? this.#ask(ApiService.describeConfigs, request, options, QUICK_ATTEMPT_MS)
      : this.#askBroker(options.brokerId, ApiService.describeConfigs, request, options));
    throwRejected(
      targets.map((target) => ({ name: nameOf(target), topic: topicOf(target) })),
      resources.map((resource) => resource.outcome),
    );
    return targets.map((target, index) => ({ ...target, entries: resources[index]?.entries ?? [] }));
  }

  /**
   * Changes configurations. All changes of one target succeed or fail together.
   *
   * @throws MoldauError INVALID_CONFIG, UNKNOWN_TOPIC_OR_PARTITION
   */
  async alterConfigs(changes: readonly ConfigAlteration[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('alterConfigs', options, CHANGE_OPTIONS);
    checkList('changes', changes);
    const request = {
      changes: changes.map(({ type, name, setting, value }) => ({
        resourceType: type,
        resourceName: name,
        name: setting,
        value,
        listChange: 'unspecified' as const,
      })),
      resources: [],
      validateOnly: options.validateOnly ?? false,
    };
    const { outcomes } = await this.#change(ApiService.alterConfigs, request, options);
    throwRejected(
      changes.map((change) => ({ name: `${nameOf(change)}: ${change.setting}`, topic: topicOf(change) })),
      outcomes,
    );
  }

  /**
   * Returns offsets in the order of `specs`. `latest` is the start of the first open transaction, if there is one; with
   * `isolation: 'read-uncommitted'` it is always the high watermark.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE
   */
  async listOffsets(
    specs: readonly OffsetSpec[],
    options: AdminOptions & { readonly isolation?: Isolation | undefined } = {},
  ): Promise<readonly PartitionOffset[]> {
    this.#warn('listOffsets', options, { names: { ...CALL_OPTIONS.names, isolation: true } });
    const { isolation = ISOLATION } = options;
    checkIsolation(isolation);
    checkList('specs', specs);
    checkTopicNames(specs.map(({ topic }) => topic));
    for (const [index, { partition }] of specs.entries()) checkPartition(`specs[${index}].partition`, partition);
    const queries = specs.map(({ topic, partition, at }) => ({
      topic,
      partition,
      timestamp: at === 'earliest' ? EARLIEST : at === 'latest' ? LATEST : at.timestamp,
    }));
    const found = await listOffsets(this.#source, queries, { ...callOptions(options), isolation });
    return specs.map(({ topic, partition }, index) => ({
      topic,
      partition,
      offset: BigInt(found[index]?.offset ?? -1),
      timestamp: found[index]?.timestamp ?? -1,
    }));
  }

  /**
   * Deletes the records below an offset permanently. When it resolves, they are deleted from all replicas on running
   * brokers. It can be repeated. Returns the new start offsets of the partitions, in the order of `deletions`.
   *
   * @throws MoldauError OFFSET_OUT_OF_RANGE; POLICY_VIOLATION for a topic that is only compacted;
   * INVALID_TOPIC_EXCEPTION for an internal topic; REQUEST_TIMED_OUT when a replica does not follow in time, though
   * other partitions may be done
   */
  async deleteRecords(deletions: readonly RecordDeletion[], options: AdminOptions = {}): Promise<readonly bigint[]> {
    this.#checkChange('deleteRecords', options, CALL_OPTIONS);
    checkPartitions('deletions', deletions);
    checkTopicNames(deletions.map(({ topic }) => topic));
    const queries = deletions.map(({ topic, partition, before }) => {
      return { topic, partition, beforeOffset: wireOffset(before) };
    });
    const starts = await deleteRecords(this.#source, queries, callOptions(options));
    return starts.map(BigInt);
  }

  /**
   * Describes the data directories of a broker; `withSpace` adds their sizes and free space.
   *
   * @throws MoldauError UNSUPPORTED_VERSION from a broker that does not support this yet
   */
  async describeLogDirs(
    brokerId: number,
    options: AdminOptions & { readonly withSpace?: boolean | undefined } = {},
  ): Promise<readonly LogDirDescription[]> {
    this.#warn('describeLogDirs', options, { names: { ...CALL_OPTIONS.names, withSpace: true } });
    const request = { topics: [], withSpace: options.withSpace };
    return (await this.#askBroker(brokerId, ApiService.describeLogDirs, request, options)).logDirs.map(logDirOf);
  }

  /** Returns the data directory of each replica of a broker, and where it moves. Leaves out offline directories. */
  async describeReplicaLogDirs(brokerId: number, options: AdminOptions = {}): Promise<readonly ReplicaLogDir[]> {
    this.#warn('describeReplicaLogDirs', options, CALL_OPTIONS);
    return (await this.#askBroker(brokerId, ApiService.describeReplicaLogDirs, {}, options)).replicas;
  }

  /**
   * Starts to move replicas between the data directories of a broker. The directory that a replica is in cancels its move.
   *
   * @throws MoldauError LOG_DIR_NOT_FOUND; KAFKA_STORAGE_ERROR for an offline directory; INVALID_REPLICA_ASSIGNMENT for a
   *   cordoned one; REPLICA_NOT_AVAILABLE for a replica that the broker lacks, and will create there if it arrives soon
   */
  async alterReplicaLogDirs(
    brokerId: number,
    moves: readonly ReplicaLogDirMove[],
    options: AdminOptions = {},
  ): Promise<void> {
    this.#checkChange('alterReplicaLogDirs', options, CALL_OPTIONS);
    checkPartitions('moves', moves);
    checkTopicNames(moves.map(({ topic }) => topic));
    if (moves.some(({ path }) => typeof path !== 'string'))
      throw new MoldauError('INVALID_ARGUMENT', 'each move needs a path');
    const { outcomes } = await this.#askBroker(brokerId, ApiService.alterReplicaLogDirs, { moves }, options);
    throwRejected(
      moves.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
      outcomes,
    );
  }

  /**
   * Returns the offsets and sizes of topics, sorted; of all if no names are given. Each broker gets few calls, however
   * many topics there are. What a broker does not tell within seconds is undefined. Unknown topics are left out.
   */
  async describeTopicUsage(
    names: readonly string[] = [],
    options: AdminOptions & { readonly withRecords?: boolean | undefined } = {},
  ): Promise<readonly TopicUsage[]> {
    this.#warn('describeTopicUsage', options, { names: { ...CALL_OPTIONS.names, withRecords: true } });
    checkList('names', names);
    checkTopicNames(names);
    const metadata = (): Promise<MetadataResponse> =>
      this.#metadata({ topics: [...new Set(names)], brokersOnly: false }, options);
    const limits = { ...callOptions(options), withRecords: options.withRecords ?? false };
    return await describeUsage(this.#source, new LeaderSurvey(this.#source, metadata, limits), limits);
  }

  /**
   * Returns what the bucket and the disks have of tiered topics; of all if no names are given. Other names are left out.
   * Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION; CLUSTER_AUTHORIZATION_FAILED
   */
  async describeStorage(names: readonly string[] = [], options: AdminOptions = {}): Promise<StorageDescription> {
    this.#warn('describeStorage', options, CALL_OPTIONS);
    checkList('names', names);
    checkTopicNames(names);
    const { brokers } = await this.describeCluster(callOptions(options));
    return await describeStorage(this.#source, brokers, names, callOptions(options));
  }

  /** Says for each partition why the records of producers do not reach consumers now, if so. A leader that fails is a reason too. */
  async describeWritability(
    partitions: readonly { readonly topic: string; readonly partition: number }[],
    options: AdminOptions = {},
  ): Promise<readonly Writability[]> {
    this.#warn('describeWritability', options, CALL_OPTIONS);
    checkList('partitions', partitions);
    checkTopicNames(partitions.map(({ topic }) => topic));
    for (const [index, { partition }] of partitions.entries())
      checkPartition(`partitions[${index}].partition`, partition);
    return await describeWritability(this.#source, this, partitions, callOptions(options));
  }

  /**
   * Makes the leaders of tiered partitions continue from the bucket's copy. A log that differs from it loses its records.
   * Resolves when that has begun. The partitions serve nobody until it has ended.
   *
   * @throws MoldauError INVALID_REQUEST for a topic that is not tiered; LEADER_NOT_AVAILABLE
   */
  async adoptPartitions(
    partitions: readonly { readonly topic: string; readonly partition: number }[],
    options: AdminOptions = {},
  ): Promise<void> {
    this.#checkChange('adoptPartitions', options, CALL_OPTIONS);
    checkPartitions('partitions', partitions);
    checkTopicNames(partitions.map(({ topic }) => topic));
    const { outcomes } = await this.#change(ApiService.adoptPartitions, { partitions }, options);
    throwRejected(
      partitions.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
      outcomes,
    );
  }

  /**
   * Gives up the store that {@link describeStorage} names, with all records that are only there. Returns the new store's id.
   *
   * @throws MoldauError INVALID_REQUEST for another id
   */
  async resetStorage(storeId: string, options: AdminOptions = {}): Promise<string> {
    this.#checkChange('resetStorage', options, CALL_OPTIONS);
    if (typeof storeId !== 'string') throw new MoldauError('INVALID_ARGUMENT', 'storeId must be a string');
    return (await this.#change(ApiService.resetStorage, { storeId }, options)).storeId;
  }

  /**
   * Returns the restore points of this cluster. With `allStores` it also reads those of the other clusters in its bucket,
   * and with `storeId` only those of that store. Like all calls about backups, forks and deleted topics, it needs gRPC addresses.
   */
  async listBackups(
    options: AdminOptions & { readonly allStores?: boolean | undefined; readonly storeId?: string | undefined } = {},
  ): Promise<readonly StoreDescription[]> {
    this.#warn('listBackups', options, { names: { ...CALL_OPTIONS.names, allStores: true, storeId: true } });
    const { storeId = '' } = options;
    checkText('storeId', storeId);
    const request = { allStores: options.allStores === true || storeId !== '', storeId };
    return (await this.#askKeeper(BackupApiService.listBackups, request, options)).stores;
  }

  /** Makes a restore point now, and resolves when the bucket has it. Needs the cluster config `backup.enable`. */
  async createBackup(options: AdminOptions = {}): Promise<RestorePoint> {
    this.#checkChange('createBackup', options, CALL_OPTIONS);
    return present((await this.#askKeeper(BackupApiService.createBackup, {}, options)).point, 'the new point');
  }

  /** Has the cluster read and check every byte of a point, part by part. `timeoutMs` applies to each part. */
  async verifyBackup(
    choice: PointChoice = {},
    options: AdminOptions & { readonly onProgress?: ((soFar: BackupVerification) => void) | undefined } = {},
  ): Promise<BackupVerification> {
    this.#warn('verifyBackup', options, { names: { ...CALL_OPTIONS.names, onProgress: true } });
    return await verifyBackup(
      choice,
      (part) => this.#askKeeper(BackupApiService.verifyBackup, part, options),
      options.onProgress,
    );
  }

  /** Begins to fill this empty cluster from a point. It goes on without the client; {@link describeRestore} follows it. */
  async restoreBackup(spec: RestoreSpec, options: AdminOptions = {}): Promise<RestoreDescription> {
    this.#checkChange('restoreBackup', options, CALL_OPTIONS);
    const { restore } = this.#seen(await this.#askKeeper(BackupApiService.restoreBackup, wireRestore(spec), options));
    return restoreOf(present(restore, 'the restore that has begun'));
  }

  /** Returns undefined if this cluster was not restored. */
  async describeRestore(options: AdminOptions = {}): Promise<RestoreDescription | undefined> {
    this.#warn('describeRestore', options, CALL_OPTIONS);
    const { restore } = this.#seen(await this.#askKeeper(BackupApiService.describeRestore, {}, options));
    return restore && restoreOf(restore);
  }

  /**
   * Gives up the points of a cluster that is gone. Sweeps then delete all of its objects that no other cluster uses.
   * A store that was written recently needs `force`.
   */
  async retireStore(
    storeId: string,
    options: AdminOptions & { readonly force?: boolean | undefined } = {},
  ): Promise<void> {
    this.#checkChange('retireStore', options, { names: { ...CALL_OPTIONS.names, force: true } });
    checkText('storeId', storeId);
    await this.#askKeeper(BackupApiService.retireStore, { storeId, force: options.force === true }, options);
  }

  /** Creates a topic that shares its past with a tiered one. @throws MoldauError TOPIC_ALREADY_EXISTS, UNKNOWN_TOPIC_OR_PARTITION */
  async forkTopic(spec: ForkSpec, options: AdminOptions = {}): Promise<MadeTopic> {
    this.#checkChange('forkTopic', options, CALL_OPTIONS);
    const request = wireFork(spec);
    return { name: request.name, ...this.#seen(await this.#askKeeper(BackupApiService.forkTopic, request, options)) };
  }

  /** Brings a deleted tiered topic back, with a new id. Under its old name it has the offsets of its groups. @throws MoldauError TOPIC_ALREADY_EXISTS */
  async undeleteTopic(spec: UndeleteSpec, options: AdminOptions = {}): Promise<MadeTopic> {
    this.#checkChange('undeleteTopic', options, CALL_OPTIONS);
    const request = wireUndelete(spec);
    return {
      name: request.newName,
      ...this.#seen(await this.#askKeeper(BackupApiService.undeleteTopic, request, options)),
    };
  }

  /** Returns the deleted topics that can come back, the last deleted first. */
  async listDeletedTopics(options: AdminOptions = {}): Promise<readonly DeletedTopic[]> {
    this.#warn('listDeletedTopics', options, CALL_OPTIONS);
    const { topics } = await this.#askKeeper(BackupApiService.listDeletedTopics, { name: '' }, options);
    return [...topics].sort((left, right) => right.deletedMs - left.deletedMs);
  }

  /** Ends the keeping of a topic of {@link listDeletedTopics}. It cannot come back then. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  async purgeDeletedTopic(topic: Pick<DeletedTopic, 'name' | 'topicId'>, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('purgeDeletedTopic', options, CALL_OPTIONS);
    await this.#askKeeper(BackupApiService.purgeDeletedTopic, wirePurge(topic), options);
  }

  /** Returns how much each broker has received and sent. Needs gRPC addresses. @throws MoldauError UNSUPPORTED_VERSION */
  async describeTraffic(options: AdminOptions = {}): Promise<ClusterTraffic> {
    this.#warn('describeTraffic', options, CALL_OPTIONS);
    const { brokers } = await this.describeCluster(callOptions(options));
    return await describeTraffic(this.#source, brokers, callOptions(options));
  }

  /**
   * Returns what connectors, streams applications and mirrors report about their work, as far as the caller may see it.
   * Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION
   */
  async describeReports(options: AdminOptions = {}): Promise<ReportList> {
    this.#warn('describeReports', options, CALL_OPTIONS);
    return reportListOf(await this.#ask(ApiService.describeReports, {}, options));
  }

  /**
   * Returns the last hour of traffic, lag, queues, disks or tasks, as far as the caller may describe them. Needs gRPC
   * addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION; CLUSTER_AUTHORIZATION_FAILED; INVALID_REQUEST above 500,000 values
   */
  async describeSeries(filter: SeriesFilter, options: AdminOptions = {}): Promise<SeriesSet> {
    this.#warn('describeSeries', options, CALL_OPTIONS);
    this.#warn('describeSeries', filter, SERIES_OPTIONS);
    return await describeSeries(filter, (request) => this.#ask(ApiService.describeSeries, request, options));
  }

  /**
   * Returns what has happened in the cluster and why, as far as the caller may describe it. Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION; an error of authorization for a subject that the filter names
   */
  async describeEvents(filter: EventFilter = {}, options: AdminOptions = {}): Promise<EventPage> {
    this.#warn('describeEvents', options, CALL_OPTIONS);
    this.#warn('describeEvents', filter, EVENT_OPTIONS);
    return pageOf(await this.#ask(ApiService.describeEvents, wireEventFilter(filter), options));
  }

  /**
   * Returns what is wrong now, since when, why and what to do, and what could not be checked. A group also has the
   * problems of the partition that stores it. Needs gRPC addresses.
   *
   * @throws MoldauError as {@link describeEvents} does
   */
  async diagnose(filter: ProblemFilter = {}, options: AdminOptions = {}): Promise<Diagnosis> {
    return await this.#diagnose('diagnose', filter, options);
  }

  /** Returns only the problems of {@link diagnose}. */
  async describeProblems(filter: ProblemFilter = {}, options: AdminOptions = {}): Promise<readonly ClusterProblem[]> {
    return (await this.#diagnose('describeProblems', filter, options)).problems;
  }

  async #diagnose(
    method: 'diagnose' | 'describeProblems',
    filter: ProblemFilter,
    options: AdminOptions,
  ): Promise<Diagnosis> {
    this.#warn(method, options, CALL_OPTIONS);
    this.#warn(method, filter, PROBLEM_OPTIONS);
    return diagnosisOf(await this.#ask(ApiService.describeProblems, wireProblemFilter(filter), options));
  }

  /** Returns the quotas of the entities that have all parts of the filter, or of all, sorted. @throws MoldauError */
  async describeQuotas(filter: QuotaEntity = {}, options: AdminOptions = {}): Promise<readonly QuotaDescription[]> {
    this.#warn('describeQuotas', options, CALL_OPTIONS);
    const request = { filters: wireQuotaFilters(filter), strict: false };
    return sortedQuotas((await this.#ask(ApiService.describeClientQuotas, request, options)).entries);
  }

  /** Sets and removes quotas. All changes of one entity succeed or fail together. @throws MoldauError INVALID_REQUEST */
  async alterQuotas(changes: readonly QuotaAlteration[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('alterQuotas', options, CHANGE_OPTIONS);
    checkList('changes', changes);
    const alterations = changes.map((change, index) => wireAlteration(`changes[${index}]`, change));
    const request = { alterations, validateOnly: options.validateOnly ?? false };
    const { outcomes } = await this.#change(ApiService.alterClientQuotas, request, options);
    throwRejected(
      changes.map((_, index) => ({ name: `changes[${index}]`, topic: undefined })),
      outcomes,
    );
  }

  /** Returns the sizes of a broker's replicas of these topics. Replicas in offline directories are left out. */
  async describeReplicaSizes(
    brokerId: number,
    topics: readonly string[],
    options: AdminOptions = {},
  ): Promise<readonly ReplicaSize[]> {
    this.#warn('describeReplicaSizes', options, CALL_OPTIONS);
    checkList('topics', topics);
    checkTopicNames(topics);
    return (await this.#askBroker(brokerId, ApiService.describeLogDirs, { topics, withSpace: undefined }, options))
      .replicas;
  }

  /**
   * Removes a broker that is stopped and has no replicas from the cluster. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED; INVALID_REQUEST while the broker runs or has replicas
   */
  async unregisterBroker(brokerId: number, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('unregisterBroker', options, CALL_OPTIONS);
    checkPartition('brokerId', brokerId);
    await this.#change(ApiService.unregisterBroker, { brokerId, onlyIfEmpty: true }, options);
  }

  /**
   * Declares a data directory that is offline, given by its path or id, as permanently lost. The broker creates its
   * replicas again and fetches their records. Records without a copy on another broker are lost.
   *
   * @throws MoldauError INVALID_REQUEST when the broker has no such offline directory
   */
  async replaceLogDir(brokerId: number, logDir: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('replaceLogDir', options, CALL_OPTIONS);
    await this.#askBroker(brokerId, ApiService.replaceLogDir, { logDir }, options);
  }

  /** Describes users that have a password, sorted; all if no names are given. @throws MoldauError RESOURCE_NOT_FOUND */
  async describeUsers(names: readonly string[] = [], options: AdminOptions = {}): Promise<readonly UserDescription[]> {
    this.#warn('describeUsers', options, CALL_OPTIONS);
    const users = await this.#users(names, options);
    throwRejectedUsers(users);
    return users
      .map(({ user, credentials }) => userOf(user, credentials))
      .sort((left, right) => (left.name < right.name ? -1 : 1));
  }

  /**
   * Creates a user, or replaces the password. The brokers get a salted hash, which allows a SCRAM login: use TLS.
   *
   * @throws MoldauError UNACCEPTABLE_CREDENTIAL
   */
  async setPassword(user: NewPassword, options: AdminOptions = {}): Promise<UserDescription> {
    this.#checkChange('setPassword', options, CALL_OPTIONS);
    this.#warn('setPassword', user, PASSWORD_OPTIONS);
    checkNewPassword(user);
    const found = (await this.#users([user.name], options)).filter(({ outcome }) => !isUnknownUser(outcome));
    throwRejectedUsers(found);
    const change = await passwordChange(this.#source.ports, user, found[0]?.credentials ?? []);
    throwRejectedUsers((await this.#change(ApiService.alterScramCredentials, change, options)).outcomes);
    return userOf(user.name, change.upsertions);
  }

  /** Deletes the passwords of up to 50 users. Their ACLs stay. @throws MoldauError RESOURCE_NOT_FOUND */
  async deleteUsers(names: readonly string[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('deleteUsers', options, CALL_OPTIONS);
    checkList('names', names);
    // For the brokers, an empty list means all users.
    if (names.length === 0) return;
    const users = await this.#users(names, options);
    const deletions = users.flatMap(({ user, credentials }) =>
      credentials.map(({ mechanism }) => ({ user, mechanism })),
    );
    const { outcomes } = await this.#change(ApiService.alterScramCredentials, { deletions, upsertions: [] }, options);
    throwRejectedUsers([...outcomes, ...users.filter(({ credentials }) => credentials.length === 0)]);
  }

  async #users(names: readonly string[], options: AdminOptions): Promise<readonly DescribedScramUser[]> {
    checkList('names', names);
    for (const [index, name] of names.entries()) checkText(`names[${index}]`, name);
    return (await this.#ask(ApiService.describeScramCredentials, { users: [...new Set(names)] }, options)).users;
  }

  /**
   * Asks the controllers whether a broker or a controller may stop now. A yes reserves the stop, except with
   * `validateOnly`. With `wait` it asks until the response is yes or `timeoutMs` is over. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED for an unknown node; UNSUPPORTED_VERSION from nodes of an older version
   */
  async mayStop(
    nodeId: number,
    options: ChangeOptions & { readonly wait?: boolean | undefined } = {},
  ): Promise<StopAnswer> {
    this.#warn('mayStop', options, { names: { ...CHANGE_OPTIONS.names, wait: true } });
    checkPartition('nodeId', nodeId);
    const ask = options.wait === true ? waitUntilMayStop : askMayStop;
    return await ask(this.#source, { nodeId, validateOnly: options.validateOnly ?? false }, callOptions(options));
  }

  /** Describes the quorum of controllers. */
  async describeQuorum(options: AdminOptions = {}): Promise<QuorumDescription> {
    this.#warn('describeQuorum', options, CALL_OPTIONS);
    const found = await this.#ask(ApiService.describeQuorum, {}, options);
    const { clusterId, leaderId, epoch } = found;
    return {
      clusterId,
      leaderId,
      epoch,
      commitOffset: BigInt(found.commitOffset),
      voters: found.voters.map(memberOf),
      observers: found.observers.map(memberOf),
    };
  }

  /**
   * Adds a controller to the voters, one at a time. It must run and must have caught up.
   *
   * @throws MoldauError DUPLICATE_VOTER, INVALID_REQUEST
   */
  async addVoter(voter: VoterIdentity & { readonly address: string }, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('addVoter', options, CALL_OPTIONS);
    await this.#ask(ApiService.addVoter, voter, options);
  }

  /** @throws MoldauError VOTER_NOT_FOUND, INVALID_REQUEST */
  async removeVoter(voter: VoterIdentity, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('removeVoter', options, CALL_OPTIONS);
    await this.#ask(ApiService.removeVoter, voter, options);
  }

  /**
   * Makes the preferred replicas leaders, for these partitions or for all. With `unclean`, a replica that may lack
   * acknowledged records is elected if no other is left. This can lose records, so the partitions must be given.
   *
   * @throws MoldauError PREFERRED_LEADER_NOT_AVAILABLE, ELIGIBLE_LEADERS_NOT_AVAILABLE, ELECTION_NOT_NEEDED
   */
  async electLeaders(
    partitions: readonly { readonly topic: string; readonly partition: number }[] | 'all',
    options: AdminOptions & { readonly unclean?: boolean | undefined } = {},
  ): Promise<void> {
    this.#checkChange('electLeaders', options, { names: { ...CALL_OPTIONS.names, unclean: true } });
    const unclean = options.unclean ?? false;
    if (partitions === 'all' && unclean) {
      throw new MoldauError(
        'INVALID_ARGUMENT',
        'an unclean election can lose records, so it needs a list of partitions',
      );
    }
    const named = partitions === 'all' ? [] : partitions;
    checkPartitions('partitions', named);
    checkTopicNames(named.map(({ topic }) => topic));
    const { outcomes } = await this.#change(ApiService.electLeaders, { partitions: named, unclean }, options);
    throwRejected(
      outcomes.map((_, index) => {
        const { topic, partition } = named[index] ?? {};
        return { name: `${topic ?? ''}/${partition ?? index}`, topic, partition };
      }),
      outcomes,
    );
  }

  /**
   * Moves replicas of partitions to other brokers, the preferred leader first, or cancels a reassignment if `replicas`
   * is missing. Resolves when the reassignment has started; {@link listPartitionReassignments} returns those that have
   * not finished. An ongoing reassignment continues to the new target; a cancelled one returns to the original
   * replicas. With `allowReplicationFactorChange: false` (default true) a change of the number of replicas is rejected.
   * KIP-455, KIP-860.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_REPLICA_ASSIGNMENT, INVALID_REPLICATION_FACTOR,
   *   NO_REASSIGNMENT_IN_PROGRESS
   */
  async alterPartitionReassignments(
    moves: readonly PartitionMove[],
    options: AdminOptions & { readonly allowReplicationFactorChange?: boolean | undefined } = {},
  ): Promise<void> {
    this.#checkChange('alterPartitionReassignments', options, {
      names: { ...CALL_OPTIONS.names, allowReplicationFactorChange: true },
    });
    checkPartitions('moves', moves);
    checkTopicNames(moves.map(({ topic }) => topic));
    const request = {
      reassignments: moves.map(({ topic, partition, replicas }) => ({
        topic,
        partition,
        replicas: replicas && { brokerIds: replicas },
      })),
      allowReplicationFactorChange: options.allowReplicationFactorChange ?? true,
    };
    const { outcomes } = await this.#change(ApiService.alterPartitionReassignments, request, options);
    throwRejected(
      moves.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
      outcomes,
    );
  }

  /** Returns ongoing reassignments, of these topics or of all. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  async listPartitionReassignments(
    topics: readonly string[] = [],
    options: AdminOptions = {},
  ): Promise<readonly OngoingReassignment[]> {
    this.#warn('listPartitionReassignments', options, CALL_OPTIONS);
    const described = await this.#describeTopics(topics, options, movingMetadata);
    return described.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ addingReplicas, removingReplicas }) => addingReplicas.length + removingReplicas.length > 0)
        .map(({ partition, replicas, addingReplicas, removingReplicas }) => ({
          topic: name,
          partition,
          replicas,
          addingReplicas,
          removingReplicas,
        })),
    );
  }

  /** Returns the levels of features that are in force, and those that each node supports. Needs gRPC addresses. */
  async describeFeatures(options: AdminOptions = {}): Promise<FeaturesDescription> {
    this.#warn('describeFeatures', options, CALL_OPTIONS);
    const question = { method: ApiService.describeFeatures, request: {}, what: 'which levels the nodes support' };
    return await askUpgradedBroker(this.#source, question, callOptions(options));
  }

  /**
   * Finalizes the level of a feature. From then on, nodes may write data of that level.
   *
   * @throws MoldauError INVALID_UPDATE_VERSION, FEATURE_UPDATE_FAILED
   */
  async updateFeatures(name: string, level: number, options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('updateFeatures', options, CHANGE_OPTIONS);
    await this.#change(
      ApiService.updateFeatures,
      { name, level, validateOnly: options.validateOnly ?? false },
      options,
    );
  }

  /** Creates ACLs. One that exists is no error. @throws MoldauError SECURITY_DISABLED, INVALID_REQUEST */
  async createAcls(acls: readonly NewAcl[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('createAcls', options, CALL_OPTIONS);
    checkList('acls', acls);
    for (const acl of acls) this.#warn('createAcls', acl, ACL_OPTIONS);
    const request = { acls: acls.map((acl, index) => wireAcl(`acls[${index}]`, acl)) };
    const { outcomes } = await this.#change(ApiService.createAcls, request, options);
    throwRejected(
      acls.map((_, index) => ({ name: `acls[${index}]`, topic: undefined })),
      outcomes,
    );
  }

  /** Returns the ACLs that a filter selects, or all, sorted. @throws MoldauError SECURITY_DISABLED */
  async describeAcls(filter: AclFilter = {}, options: AdminOptions = {}): Promise<readonly Acl[]> {
    this.#warn('describeAcls', options, CALL_OPTIONS);
    this.#warn('describeAcls', filter, ACL_OPTIONS);
    return sortedAcls((await this.#ask(ApiService.describeAcls, wireFilter('filter', filter), options)).acls);
  }

  /** Deletes the ACLs that any filter selects, and returns them. `{}` selects all. @throws MoldauError SECURITY_DISABLED */
  async deleteAcls(filters: readonly AclFilter[], options: AdminOptions = {}): Promise<readonly Acl[]> {
    this.#checkChange('deleteAcls', options, CALL_OPTIONS);
    checkList('filters', filters);
    for (const [index, filter] of filters.entries()) {
      // A filter without the misspelt field would select more.
      const given = Object.fromEntries(Object.entries(filter).filter(([, value]) => value !== undefined));
      const unknown = findUnknownOption<AclFilter>(given, ACL_OPTIONS);
      if (unknown === undefined) continue;
      throw new MoldauError('INVALID_ARGUMENT', `filters[${index}] has no field ${unknown.option}: ${unknown.advice}`);
    }
    const request = { filters: filters.map((filter, index) => wireFilter(`filters[${index}]`, filter)) };
    const { results } = await this.#change(ApiService.deleteAcls, request, options);
    throwRejected(
      filters.map((_, index) => ({ name: `filters[${index}]`, topic: undefined })),
      results.map(({ outcome }) => outcome),
    );
    return sortedAcls(results.flatMap(({ acls }) => acls));
  }

  /** Asks a broker whether it would allow an operation, and why. Needs gRPC addresses. @throws MoldauError */
  async checkAccess(check: AccessCheck, options: AdminOptions = {}): Promise<AccessDecision> {
    this.#warn('checkAccess', options, CALL_OPTIONS);
    this.#warn('checkAccess', check, ACCESS_OPTIONS);
    const request = { ...wireAcl('check', check), host: check.host ?? '' };
    return decisionOf(await this.#ask(ApiService.checkAccess, request, options));
  }

  /**
   * Returns all groups, sorted.
   *
   * @throws MoldauError when groups may be missing: a broker does not answer, or some have no coordinator
   */
  listGroups(options: ListOptions = {}): Promise<readonly GroupListing[]> {
    this.#warn('listGroups', options, LIST_OPTIONS);
    return listGroups(this.#source, this.#listingOptions(options));
  }

  /** Describes the members of a group, their partitions and the lag. @throws MoldauError GROUP_ID_NOT_FOUND */
  async describeGroup(groupId: string, options: GroupDescriptionOptions = {}): Promise<GroupDescription> {
    this.#warn('describeGroup', options, GROUP_OPTIONS);
    checkText('groupId', groupId);
    const found = await findGroup(this.#source, groupId, callOptions(options));
    const [group] = await withLags(this.#source, [found], this.#lagOptions(options));
    return present(group, 'the described group');
  }

  /**
   * Describes these groups or all, as {@link describeGroup} does. Each broker gets few calls, however many groups there
   * are. A group that cannot be described does not affect the others.
   *
   * @throws MoldauError as {@link listGroups} does
   */
  async describeGroups(
    groupIds: readonly string[] | 'all',
    options: GroupDescriptionOptions & ListOptions = {},
  ): Promise<GroupDescriptions> {
    this.#warn('describeGroups', options, { names: { ...GROUP_OPTIONS.names, onPartial: true } });
    const named = groupIds === 'all' ? undefined : groupIds;
    if (groupIds !== 'all') checkList('groupIds', groupIds);
    for (const [index, groupId] of (named ?? []).entries()) checkText(`groupIds[${index}]`, groupId);
    return await describeGroups(this.#source, named, this.#lagOptions(options));
  }

  /**
   * Counts the jobs of these share groups, or of all. A group that has read no partition, or that the caller may not
   * describe, is left out. Needs gRPC addresses.
   *
   * @throws MoldauError as {@link listGroups} does
   */
  async describeQueues(
    groupIds: readonly string[] | 'all',
    options: ListOptions = {},
  ): Promise<readonly QueueDescription[]> {
    this.#warn('describeQueues', options, LIST_OPTIONS);
    if (groupIds !== 'all') checkList('groupIds', groupIds);
    if (groupIds.length === 0) return [];
    const named = groupIds === 'all' ? [] : groupIds;
    for (const [index, groupId] of named.entries()) checkText(`groupIds[${index}]`, groupId);
    return await describeQueues(this.#source, named, this.#listingOptions(options));
  }

  #lagOptions(options: GroupDescriptionOptions): LagOptions {
    return {
      ...this.#listingOptions(options),
      lagSeconds: options.lagSeconds ?? false,
      lagRecords: options.lagRecords ?? false,
    };
  }

  #listingOptions(options: ListOptions): ListingOptions {
    return {
      ...callOptions(options),
      metadataOf: (topics) =>
        this.#metadata({ topics: topics === 'all' ? [] : topics, brokersOnly: topics.length === 0 }, options),
      onPartial: (error) => {
        if (options.onPartial === undefined) throw error;
        options.onPartial(error);
      },
    };
  }

  /** Returns all transactional ids with their states, sorted. @throws MoldauError as {@link listGroups} does */
  async listTransactions(options: ListOptions = {}): Promise<readonly TransactionListing[]> {
    this.#warn('listTransactions', options, LIST_OPTIONS);
    return (await listTransactions(this.#source, [], this.#listingOptions(options))).listings;
  }

  /**
   * Returns the open transactions, the oldest first, also those that only their partitions know. `timeoutMs` limits each of
   * its steps.
   *
   * @throws MoldauError as {@link listGroups} does, and for a partition that does not answer or that the caller may not read
   */
  async describeOpenTransactions(options: ListOptions = {}): Promise<readonly OpenTransaction[]> {
    this.#warn('describeOpenTransactions', options, LIST_OPTIONS);
    return await describeOpenTransactions(this.#source, this.#listingOptions(options));
  }

  /**
   * Aborts a transaction that no coordinator knows, in the partitions that answer. Needs Alter on the cluster.
   *
   * @throws MoldauError INVALID_TXN_STATE unless {@link describeOpenTransactions} would call it `Orphaned` now
   */
  async abortOrphanedTransaction(producerId: number, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('abortOrphanedTransaction', options, CALL_OPTIONS);
    checkNumber('producerId', producerId);
    await abortOrphanedTransaction(this.#source, producerId, this.#listingOptions(options));
  }

  /** Describes the current or last transaction of an id. @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND */
  async describeTransaction(transactionalId: string, options: AdminOptions = {}): Promise<TransactionDescription> {
    this.#warn('describeTransaction', options, CALL_OPTIONS);
    checkText('transactionalId', transactionalId);
    return await describeTransaction(this.#source, transactionalId, callOptions(options));
  }

  /**
   * Aborts the open transaction of an id. Its producer can start no further transaction.
   *
   * @throws MoldauError TRANSACTIONAL_ID_NOT_FOUND, INVALID_TXN_STATE: no transaction is open
   */
  async abortTransaction(transactionalId: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('abortTransaction', options, CALL_OPTIONS);
    checkText('transactionalId', transactionalId);
    await abortTransaction(this.#source, transactionalId, callOptions(options));
  }

  /**
   * Returns the committed offsets of a group, in one call; none if it does not exist. It does not wait for open
   * transactions.
   *
   * @throws MoldauError
   */
  async listGroupOffsets(groupId: string, options: AdminOptions = {}): Promise<readonly CommittedOffset[]> {
    this.#warn('listGroupOffsets', options, CALL_OPTIONS);
    checkText('groupId', groupId);
    return await fetchCommitted(new Coordinator(this.#source, groupId), undefined, callOptions(options));
  }

  /**
   * Deletes a group with its committed offsets. It must have no members.
   *
   * @throws MoldauError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP
   */
  async deleteGroup(groupId: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('deleteGroup', options, CALL_OPTIONS);
    checkText('groupId', groupId);
    await deleteGroup(this.#source, groupId, callOptions(options));
  }

  /**
   * Sets the committed offsets of a group without members. Creates the group if it does not exist.
   *
   * @throws PartialFailureError NON_EMPTY_GROUP, UNKNOWN_TOPIC_OR_PARTITION
   */
  async alterGroupOffsets(groupId: string, offsets: readonly GroupOffset[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('alterGroupOffsets', options, CALL_OPTIONS);
    checkText('groupId', groupId);
    checkPartitions('offsets', offsets);
    checkTopicNames(offsets.map(({ topic }) => topic));
    await alterGroupOffsets(this.#source, groupId, offsets, callOptions(options));
  }

  /**
   * Deletes committed offsets of a group, except for topics that its members read.
   *
   * @throws MoldauError GROUP_ID_NOT_FOUND, and PartialFailureError GROUP_SUBSCRIBED_TO_TOPIC,
   *   UNKNOWN_TOPIC_OR_PARTITION
   */
  async deleteGroupOffsets(
    groupId: string,
    partitions: readonly PartitionName[],
    options: AdminOptions = {},
  ): Promise<void> {
    this.#checkChange('deleteGroupOffsets', options, CALL_OPTIONS);
    checkText('groupId', groupId);
    checkPartitions('partitions', partitions);
    await deleteGroupOffsets(this.#source, groupId, partitions, callOptions(options));
  }

  /** Warns of unknown options, but rejects a request for a trial that would make the change. @throws MoldauError */
  #checkChange<Options extends object>(
    call: string,
    given: Options,
    known: KnownOptions<NoInfer<OptionName<Options>>>,
  ): void {
    const trial = ['validateOnly', 'dryRun'].find((name) => Object(given)[name] && !Object.hasOwn(known.names, name));
    if (trial !== undefined) {
      const advice = Object.hasOwn(known.names, 'validateOnly') ? 'use validateOnly' : 'it has no trial run';
      throw new MoldauError('INVALID_ARGUMENT', `${call} has no option ${trial}, and has changed nothing: ${advice}`);
    }
    this.#warn<Options>(call, given, known);
  }

  #warn<Options extends object>(call: string, given: Options, known: KnownOptions<NoInfer<OptionName<Options>>>): void {
    warnOfUnknownOptions<Options>(this.#source.ports.logger, `admin.${call}`, given, known);
  }

  async #metadata(
    wanted: { readonly topics: readonly string[]; readonly brokersOnly: boolean },
    options: AdminOptions,
    method: typeof ApiService.metadata = ApiService.metadata,
  ): Promise<MetadataResponse> {
    const { metadata } = this.#source;
    const response = await this.#ask(
      method,
      { ...wanted, minMetadataOffset: metadata.metadataOffset },
      options,
      QUICK_ATTEMPT_MS,
    );
    metadata.saw(response.metadataOffset);
    return response;
  }

  async #change<Request, Response extends { readonly metadataOffset: number }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: AdminOptions,
  ): Promise<Response> {
    const response = await this.#ask(method, request, options);
    this.#source.metadata.saw(response.metadataOffset);
    return response;
  }

  #askKeeper<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: NoInfer<Unversioned<Request>>,
    options: AdminOptions,
  ): Promise<Response> {
    const sent = { ...request, metadataOffset: this.#source.metadata.metadataOffset } as Request;
    return this.#source.calls.any((channel, limits) => channel.call(method, sent, limits).catch(throwFinal), {
      ...callOptions(options),
      isMadeOnce: NOT_REPEATABLE.has(method.path),
      isSlow: SLOW.has(method.path),
    });
  }

  /** Makes later calls see the metadata of a response, and returns its other fields. */
  #seen<Response extends { readonly metadataOffset: number }>({
    metadataOffset,
    ...rest
  }: Response): Unversioned<Response> {
    this.#source.metadata.saw(metadataOffset);
    return rest;
  }

  async #askBroker<Request, Response>(
    brokerId: number,
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: AdminOptions,
  ): Promise<Response> {
    const { brokers } = await this.describeCluster(callOptions(options));
    const broker = brokers.find((each) => each.brokerId === brokerId);
    if (broker === undefined) throw new MoldauError('INVALID_ARGUMENT', `there is no broker ${brokerId}`);
    const { timeoutMs, signal } = callOptions(options);
    try {
      const limits = { timeoutMs, ...(signal && { signal }) };
      return await this.#source.connections.channel(broker.grpcAddress).call(method, request, limits);
    } catch (error) {
      throw errorFromCall(error);
    }
  }

  #ask<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: AdminOptions,
    firstAttemptMs = Infinity,
  ): Promise<Response> {
    const attempt = (channel: RpcChannel, limits: { timeoutMs: number; signal: AbortSignalLike }): Promise<Response> =>
      channel.call(method, request, limits);
    return this.#source.calls.any(attempt, {
      ...callOptions(options),
      firstAttemptMs,
      isMadeOnce: NOT_REPEATABLE.has(method.path),
    });
  }
}

function callOptions(options: AdminOptions): { timeoutMs: number; signal: AbortSignalLike | undefined } {
  return { timeoutMs: options.timeoutMs ?? TIMEOUT_MS, signal: options.signal };
}

function nameOf({ type, name }: ConfigTarget): string {
  return name === '' ? type : `${type} ${name}`;
}

function isUnknownTopic(errorCode: number): boolean {
  return errorCode !== NO_ERROR && errorCodeFromNumber(errorCode) === 'UNKNOWN_TOPIC_OR_PARTITION';
}

/** Checks an offset. A negative number would have another meaning for the broker: -1 is the end. */
function wireOffset(offset: bigint): number {
  if (offset >= 0n && offset <= BigInt(Number.MAX_SAFE_INTEGER)) return Number(offset);
  throw new MoldauError('INVALID_ARGUMENT', `${offset} is not a valid offset: offsets start at 0`);
}

function topicOf({ type, name }: ConfigTarget): string | undefined {
  return type === 'topic' ? name : undefined;
}

function checkTopicNames(names: readonly string[]): void {
  for (const name of names) checkTopicName(name);
}

/** Name of an item of a call, and its topic and partition. */
interface Asked {
  readonly name: string;
  readonly topic: string | undefined;
  readonly partition?: number | undefined;
}

/** Throws if an item was rejected. @throws PartialFailureError when some outcome is a rejection */
function throwRejected(asked: readonly Asked[], outcomes: readonly (Outcome | undefined)[]): void {
  const items: ItemOutcome[] = outcomes.map((outcome, index) => {
    const { name = '', topic, partition } = asked[index] ?? {};
    if (outcome === undefined || outcome.errorCode === NO_ERROR) return { name, error: undefined };
    // Not retriable: the broker had applied all changes of this client before it answered.
    const isFinal = isUnknownTopic(outcome.errorCode);
    const details = { topic, partition, ...(isFinal && { retriable: false }) };
    return { name, error: errorFromWire(outcome.errorCode, outcome.message, details) };
  });
  const first = items.find((item) => item.error !== undefined)?.error;
  if (first !== undefined) throw new PartialFailureError(first, items);
}

/** @throws PartialFailureError */
function throwRejectedUsers(users: readonly ScramOutcome[]): void {
  throwRejected(
    users.map(({ user }) => ({ name: user, topic: undefined })),
    users.map(({ user, outcome }) =>
      outcome && isUnknownUser(outcome) ? { ...outcome, message: `there is no user ${user}` } : outcome,
    ),
  );
}

function isUnknownUser(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && errorCodeFromNumber(outcome.errorCode) === 'RESOURCE_NOT_FOUND';
}

function memberOf({ nodeId, directoryId, address, logEndOffset, lastContactMs }: QuorumReplica): QuorumMember {
  return { nodeId, directoryId, address, logEndOffset: BigInt(logEndOffset), lastContactMs };
}
