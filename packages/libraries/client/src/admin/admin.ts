// The public methods of `Admin`, with their documentation and the checks of their options. The files beside this one have
// the requests and responses, one subject each.

import {
  deeplyStringifiable,
  type KnownOptions,
  type OptionName,
  present,
  type SeriesFilter,
  type SeriesSet,
} from '@moldau/base';
import { CALL_OPTIONS } from '../core/base/call-options.ts';
import {
  checkList,
  checkNumber,
  checkObject,
  checkPartition,
  checkPartitions,
  checkText,
} from '../core/base/checks.ts';
import { MoldauError } from '../core/base/errors.ts';
import type { PartitionName } from '../core/base/partition-name.ts';
import { checkTopicNames } from '../core/base/topic-name.ts';
import type { ClientParts } from '../core/cluster/client-parts.ts';
import type { CommittedOffset } from '../core/cluster/coordinator/committed-offset.ts';
import { Coordinator } from '../core/cluster/coordinator/coordinator.ts';
import { fetchAfterOwnCommits } from '../core/cluster/coordinator/group-offsets.ts';
import { describedMetadata } from '../core/cluster/described-metadata.ts';
import type { Isolation } from '../core/cluster/isolation.ts';
import { withOwnMetadata } from '../core/consumer/group/offset-marks.ts';
import {
  createBackup,
  deleteBackups,
  describeRestore,
  forkTopic,
  listBackups,
  listDeletedTopics,
  purgeDeletedTopic,
  restoreBackup,
  retireStore,
  undeleteTopic,
  verifyBackup,
} from './backups/backup-admin.ts';
import type {
  BackupVerification,
  DeletedTopic,
  ForkSpec,
  MadeTopic,
  PointChoice,
  PointDeletion,
  RestoreDescription,
  RestorePoint,
  RestoreSpec,
  StoreDescription,
  UndeleteSpec,
} from './backups/backup-types.ts';
import { adoptPartitions, resetStorage } from './backups/storage-admin.ts';
import { askMetadata } from './calls/admin-calls.ts';
import {
  type AdminOptions,
  CHANGE_OPTIONS,
  type ChangeOptions,
  callOptions,
  type ForceOptions,
  GROUP_OPTIONS,
  type GroupDescriptionOptions,
  LIST_OPTIONS,
  type ListOptions,
  warnOfUnknown,
} from './calls/admin-options.ts';
import type {
  ClusterDescription,
  ConfigAlteration,
  ConfigDescription,
  ConfigTarget,
  CreatedTopicInfo,
  ExpectedGroupOffset,
  FeaturesDescription,
  LogDirDescription,
  NewTopicSpec,
  OffsetSpec,
  OngoingReassignment,
  PartitionGrowth,
  PartitionMove,
  PartitionOffset,
  QuorumDescription,
  RecordDeletion,
  ReplicaLogDir,
  ReplicaLogDirMove,
  ReplicaSize,
  StopAnswer,
  TopicDeletion,
  TopicDescription,
  VoterIdentity,
} from './calls/admin-types.ts';
import type { ListingOptions } from './calls/list-everywhere.ts';
import {
  addVoter,
  describeCluster,
  describeFeatures,
  describeQuorum,
  mayStop,
  removeVoter,
  unregisterBroker,
  updateFeatures,
} from './cluster/cluster-admin.ts';
import { alterConfigs, describeConfigs } from './cluster/config-admin.ts';
import {
  alterReplicaLogDirs,
  describeLogDirs,
  describeReplicaLogDirs,
  describeReplicaSizes,
  describeStrays,
  discardStrays,
  replaceLogDir,
  type StrayList,
} from './cluster/log-dir-admin.ts';
import { alterGroupOffsets, deleteGroup, deleteGroupOffsets, findGroup, listGroups } from './groups/group-admin.ts';
import { type LagOptions, withLags } from './groups/group-lags.ts';
import type { GroupDescription, GroupDescriptions, GroupListing, GroupOffset } from './groups/group-types.ts';
import { describeGroups } from './groups/many-groups.ts';
import { PROBLEM_OPTIONS, SERIES_OPTIONS } from './monitoring/filter-names.ts';
import { diagnose } from './monitoring/problem-admin.ts';
import type { ClusterProblem, Diagnosis, ProblemFilter } from './monitoring/problem-types.ts';
import { describeSeries } from './monitoring/series-admin.ts';
import { describeEvents } from './monitoring/timeline-admin.ts';
import type { EventFilter, EventPage } from './monitoring/timeline-types.ts';
import { describeStorage, describeTopicUsage, describeTraffic } from './monitoring/usage-admin.ts';
import type { ClusterTraffic, StorageDescription, TopicUsage } from './monitoring/usage-types.ts';
import { alterJob, describeJob, JOB_FILTER_OPTIONS, listJobs, purgeQueue } from './queues/job-admin.ts';
import type { JobChange, JobFate, JobFilter, JobName, JobPage, PurgedJobs } from './queues/job-types.ts';
import { describeQueues } from './queues/queue-admin.ts';
import { DECLARATION_OPTIONS, declarationOf, declareQueue, storedQueues } from './queues/queue-declarations.ts';
import { setPaused } from './queues/queue-pause.ts';
import type { DeclareMode, QueueDeclaration, QueueDescription } from './queues/queue-types.ts';
import { type CompareOptions, compareReplicas } from './replicas/compare-replicas.ts';
import type { ReplicaComparison } from './replicas/comparison-types.ts';
import { type RepairOptions, type ReplicaRepair, repairReplica } from './replicas/repair-replica.ts';
import { alterPartitionReassignments, electLeaders, listPartitionReassignments } from './replicas/replica-admin.ts';
import { describeReports } from './reports/report-admin.ts';
import type { ReportList } from './reports/report-types.ts';
import { checkAccess, createAcls, deleteAcls, describeAcls } from './security/acl-admin.ts';
import type { AccessCheck, AccessDecision, Acl, AclFilter, NewAcl } from './security/acl-types.ts';
import { checkNewAcls, checkNewMembers, checkNewQuotas } from './security/new-names.ts';
import { alterQuotas, describeQuotas } from './security/quota-admin.ts';
import type { QuotaAlteration, QuotaDescription, QuotaEntity } from './security/quota-types.ts';
import { alterTeams, describeTeams, type TeamMembership, type TeamsDescription } from './security/team-admin.ts';
import {
  deleteUsers,
  describeUsers,
  type NewPassword,
  setPassword,
  type UserDescription,
} from './security/user-admin.ts';
import { deleteRecordsBefore, listPartitionOffsets } from './topics/offset-admin.ts';
import { createPartitions, createTopics, deleteTopics, describeTopics, listTopics } from './topics/topic-admin.ts';
import { describeWritability, type Writability } from './topics/writability.ts';
import { abortOrphanedTransaction, describeOpenTransactions } from './transactions/open-transactions.ts';
import { abortTransaction, describeTransaction, listTransactions } from './transactions/transaction-admin.ts';
import type { OpenTransaction, TransactionDescription, TransactionListing } from './transactions/transaction-types.ts';

/**
 * Describes and changes the cluster. A change resolves when it is committed and, over gRPC, visible to later calls of
 * this client on every broker. Calls for several items throw {@link PartialFailureError} when some items failed; the
 * others are done. Some changes, such as creating a topic, are rejected if they are made twice. The client does not
 * repeat them when the cluster reports an unknown outcome. It does repeat them after a lost response, so they may then
 * be rejected although they were made.
 */
export class Admin {
  readonly #source: ClientParts;

  /** @internal Programs call `client.admin()`. */
  constructor(source: ClientParts) {
    this.#source = source;
  }

  /**
   * Creates topics. Fails for a topic that exists; `client.ensureTopic` accepts one.
   *
   * @throws MoldauError TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION, INVALID_PARTITIONS,
   * INVALID_REPLICATION_FACTOR, INVALID_CONFIG
   */
  async createTopics(
    topics: readonly NewTopicSpec[],
    options: ChangeOptions = {},
  ): Promise<readonly CreatedTopicInfo[]> {
    this.#checkChange('createTopics', options, CHANGE_OPTIONS);
    return await createTopics(this.#source, topics, options);
  }

  /**
   * Deletes topics with their records.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, CONFLICT, INVALID_TOPIC_EXCEPTION where brokers keep their own state
   */
  async deleteTopics(names: readonly (string | TopicDeletion)[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('deleteTopics', options, CALL_OPTIONS);
    await deleteTopics(this.#source, names, options);
  }

  /**
   * Adds partitions to topics. Their number cannot be reduced.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_PARTITIONS
   */
  async createPartitions(topics: readonly PartitionGrowth[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('createPartitions', options, CHANGE_OPTIONS);
    await createPartitions(this.#source, topics, options);
  }

  /** Returns the names of all topics, sorted. */
  async listTopics(options: AdminOptions = {}): Promise<readonly string[]> {
    this.#warn('listTopics', options, CALL_OPTIONS);
    return await listTopics(this.#source, options);
  }

  /** Describes topics; all of them if no names are given. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  describeTopics(names: readonly string[] = [], options: AdminOptions = {}): Promise<readonly TopicDescription[]> {
    this.#warn('describeTopics', options, CALL_OPTIONS);
    return describeTopics(this.#source, names, options, describedMetadata);
  }

  /**
   * Returns the number of partitions of each topic; of all topics if no names are given. In a Kafka cluster it needs
   * fewer requests than {@link describeTopics}. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION
   */
  async countPartitions(
    names: readonly string[] = [],
    options: AdminOptions = {},
  ): Promise<ReadonlyMap<string, number>> {
    this.#warn('countPartitions', options, CALL_OPTIONS);
    const topics = await describeTopics(this.#source, names, options);
    return new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
  }

  /** Returns the id of the cluster and its brokers. */
  async describeCluster(options: AdminOptions = {}): Promise<ClusterDescription> {
    this.#warn('describeCluster', options, CALL_OPTIONS);
    return await describeCluster(this.#source, options);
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
    return await describeConfigs(this.#source, targets, options);
  }

  /**
   * Changes configurations. All changes of one target succeed or fail together.
   *
   * @throws MoldauError INVALID_CONFIG, UNKNOWN_TOPIC_OR_PARTITION; POLICY_VIOLATION if tiering is turned off while a
   *   replica may lack older records that another has, unless `force` is set
   */
  async alterConfigs(changes: readonly ConfigAlteration[], options: ChangeOptions & ForceOptions = {}): Promise<void> {
    this.#checkChange('alterConfigs', options, { ...CHANGE_OPTIONS, names: { ...CHANGE_OPTIONS.names, force: true } });
    await alterConfigs(this.#source, changes, options);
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
    return deeplyStringifiable(await listPartitionOffsets(this.#source, specs, options));
  }

  /**
   * Deletes the records below an offset permanently. When it resolves, they are deleted from all replicas on running
   * brokers. It can be repeated. Returns the new start offsets of the partitions, in the order of `deletions`.
   *
   * For a tiered topic it also waits until the bucket has the deletion. `waitForBucket: false` saves that wait and its
   * requests, for a regular cleanup: the records may then come back if the cluster loses all its disks.
   *
   * @throws MoldauError OFFSET_OUT_OF_RANGE; POLICY_VIOLATION for a topic that is only compacted;
   * INVALID_TOPIC_EXCEPTION for an internal topic; REQUEST_TIMED_OUT when a replica does not follow in time, though
   * other partitions may be done
   */
  async deleteRecords(
    deletions: readonly RecordDeletion[],
    options: AdminOptions & { readonly waitForBucket?: boolean | undefined } = {},
  ): Promise<readonly bigint[]> {
    this.#checkChange('deleteRecords', options, { names: { ...CALL_OPTIONS.names, waitForBucket: true } });
    return deeplyStringifiable(await deleteRecordsBefore(this.#source, deletions, options));
  }

  /**
   * Describes the data directories of a broker; `withSpace` adds their sizes and free space.
   *
   * @throws MoldauError UNSUPPORTED_VERSION
   */
  async describeLogDirs(
    brokerId: number,
    options: AdminOptions & { readonly withSpace?: boolean | undefined } = {},
  ): Promise<readonly LogDirDescription[]> {
    this.#warn('describeLogDirs', options, { names: { ...CALL_OPTIONS.names, withSpace: true } });
    return await describeLogDirs(this.#source, brokerId, options);
  }

  /** Returns the data directory of each replica of a broker, and where it moves. Leaves out offline directories. */
  async describeReplicaLogDirs(brokerId: number, options: AdminOptions = {}): Promise<readonly ReplicaLogDir[]> {
    this.#warn('describeReplicaLogDirs', options, CALL_OPTIONS);
    return await describeReplicaLogDirs(this.#source, brokerId, options);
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
    await alterReplicaLogDirs(this.#source, brokerId, moves, options);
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
    return deeplyStringifiable(await describeTopicUsage(this.#source, names, options));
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
    return deeplyStringifiable(await describeStorage(this.#source, brokers, names, callOptions(options)));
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
    await adoptPartitions(this.#source, partitions, options);
  }

  /**
   * Gives up the cluster folder that {@link describeStorage} names, with all records that are only there. Returns the new id.
   * Each partition keeps what its leader has. `moldau storage reset` first elects the replicas with the oldest records.
   *
   * @throws MoldauError INVALID_REQUEST for another id; POLICY_VIOLATION if only some replicas may have older records,
   *   unless `force` is set
   */
  async resetStorage(storeId: string, options: ForceOptions = {}): Promise<string> {
    this.#checkChange('resetStorage', options, { names: { ...CALL_OPTIONS.names, force: true } });
    return await resetStorage(this.#source, storeId, options);
  }

  /**
   * Returns the restore points of this cluster. With `allStores` it also reads those of the other clusters in its bucket,
   * and with `storeId` only those of that folder. Like all calls about backups, forks and deleted topics, it needs gRPC addresses.
   */
  async listBackups(
    options: AdminOptions & { readonly allStores?: boolean | undefined; readonly storeId?: string | undefined } = {},
  ): Promise<readonly StoreDescription[]> {
    this.#warn('listBackups', options, { names: { ...CALL_OPTIONS.names, allStores: true, storeId: true } });
    return await listBackups(this.#source, options);
  }

  /** Makes a restore point now, and resolves when the bucket has it. Needs the cluster config `backup.enable`. */
  async createBackup(options: AdminOptions = {}): Promise<RestorePoint> {
    this.#checkChange('createBackup', options, CALL_OPTIONS);
    return await createBackup(this.#source, options);
  }

  /**
   * Deletes restore points of this cluster, and returns them. The objects that only they kept leave the bucket within two
   * garbage collections. @throws MoldauError RESOURCE_NOT_FOUND
   */
  async deleteBackups(deletion: PointDeletion, options: AdminOptions = {}): Promise<readonly RestorePoint[]> {
    this.#checkChange('deleteBackups', options, CALL_OPTIONS);
    return await deleteBackups(this.#source, deletion, options);
  }

  /** Has the cluster read and check every byte of a point, part by part. `timeoutMs` applies to each part. */
  async verifyBackup(
    choice: PointChoice = {},
    options: AdminOptions & { readonly onProgress?: ((soFar: BackupVerification) => void) | undefined } = {},
  ): Promise<BackupVerification> {
    this.#warn('verifyBackup', options, { names: { ...CALL_OPTIONS.names, onProgress: true } });
    return deeplyStringifiable(await verifyBackup(this.#source, choice, options));
  }

  /** Begins to fill this empty cluster from a point. It goes on without the client; {@link describeRestore} follows it. */
  async restoreBackup(spec: RestoreSpec, options: AdminOptions = {}): Promise<RestoreDescription> {
    this.#checkChange('restoreBackup', options, CALL_OPTIONS);
    return await restoreBackup(this.#source, spec, options);
  }

  /** Returns undefined if this cluster was not restored. */
  async describeRestore(options: AdminOptions = {}): Promise<RestoreDescription | undefined> {
    this.#warn('describeRestore', options, CALL_OPTIONS);
    return await describeRestore(this.#source, options);
  }

  /**
   * Gives up the points of a cluster that is gone. Garbage collection then deletes its objects that no other cluster uses.
   * A cluster folder that was written to recently needs `force`.
   */
  async retireStore(
    storeId: string,
    options: AdminOptions & { readonly force?: boolean | undefined } = {},
  ): Promise<void> {
    this.#checkChange('retireStore', options, { names: { ...CALL_OPTIONS.names, force: true } });
    await retireStore(this.#source, storeId, options);
  }

  /** Creates a topic that shares its past with a tiered one. @throws MoldauError TOPIC_ALREADY_EXISTS, UNKNOWN_TOPIC_OR_PARTITION */
  async forkTopic(spec: ForkSpec, options: AdminOptions = {}): Promise<MadeTopic> {
    this.#checkChange('forkTopic', options, CALL_OPTIONS);
    return await forkTopic(this.#source, spec, options);
  }

  /** Brings a deleted tiered topic back, with a new id. Under its old name it has the offsets of its groups. @throws MoldauError TOPIC_ALREADY_EXISTS */
  async undeleteTopic(spec: UndeleteSpec, options: AdminOptions = {}): Promise<MadeTopic> {
    this.#checkChange('undeleteTopic', options, CALL_OPTIONS);
    return await undeleteTopic(this.#source, spec, options);
  }

  /** Returns the deleted topics that can come back, the last deleted first. */
  async listDeletedTopics(options: AdminOptions = {}): Promise<readonly DeletedTopic[]> {
    this.#warn('listDeletedTopics', options, CALL_OPTIONS);
    return await listDeletedTopics(this.#source, options);
  }

  /** Ends the keeping of a topic of {@link listDeletedTopics}. It cannot come back then. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  async purgeDeletedTopic(topic: Pick<DeletedTopic, 'name' | 'topicId'>, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('purgeDeletedTopic', options, CALL_OPTIONS);
    await purgeDeletedTopic(this.#source, topic, options);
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
    return await describeReports(this.#source, options);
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
    return await describeSeries(this.#source, filter, options);
  }

  /**
   * Returns what has happened in the cluster and why, as far as the caller may describe it. Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION; an error of authorization for a subject that the filter names
   */
  async describeEvents(filter: EventFilter = {}, options: AdminOptions = {}): Promise<EventPage> {
    this.#warn('describeEvents', options, CALL_OPTIONS);
    return await describeEvents(this.#source, filter, options);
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
    return deeplyStringifiable(await diagnose(this.#source, filter, options));
  }

  /** Returns the quotas of the entities that have all parts of the filter, or of all, sorted. @throws MoldauError */
  async describeQuotas(filter: QuotaEntity = {}, options: AdminOptions = {}): Promise<readonly QuotaDescription[]> {
    this.#warn('describeQuotas', options, CALL_OPTIONS);
    return await describeQuotas(this.#source, filter, options);
  }

  /** Sets and removes quotas. All changes of one entity succeed or fail together. @throws MoldauError INVALID_REQUEST */
  async alterQuotas(changes: readonly QuotaAlteration[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('alterQuotas', options, CHANGE_OPTIONS);
    checkNewQuotas(changes);
    await alterQuotas(this.#source, changes, options);
  }

  /** Returns the sizes of a broker's replicas of these topics. Replicas in offline directories are left out. */
  async describeReplicaSizes(
    brokerId: number,
    topics: readonly string[],
    options: AdminOptions = {},
  ): Promise<readonly ReplicaSize[]> {
    this.#warn('describeReplicaSizes', options, CALL_OPTIONS);
    return await describeReplicaSizes(this.#source, brokerId, topics, options);
  }

  /**
   * Removes a broker that is stopped and has no replicas from the cluster. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED; INVALID_REQUEST while the broker runs or has replicas
   */
  async unregisterBroker(brokerId: number, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('unregisterBroker', options, CALL_OPTIONS);
    await unregisterBroker(this.#source, brokerId, options);
  }

  /**
   * Declares a data directory that is offline or has not answered for 10 s, given by its path or id, as permanently
   * lost. The broker creates its replicas again and fetches their records.
   * Records without a copy on another broker are lost.
   *
   * @throws MoldauError INVALID_REQUEST when the broker has no such directory, or no other one that works
   */
  async replaceLogDir(brokerId: number, logDir: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('replaceLogDir', options, CALL_OPTIONS);
    await replaceLogDir(this.#source, brokerId, logDir, options);
  }

  /** Lists the replicas that a broker has set aside and keeps, because it has seen no deletion or move of them. */
  async describeStrays(brokerId: number, options: AdminOptions = {}): Promise<StrayList> {
    this.#warn('describeStrays', options, CALL_OPTIONS);
    return await describeStrays(this.#source, brokerId, options);
  }

  /**
   * Deletes replicas of {@link describeStrays} for good. Their records may exist nowhere else.
   *
   * @throws MoldauError INVALID_REQUEST when a path is not that of a stray replica; nothing is deleted then
   */
  async discardStrays(brokerId: number, paths: readonly string[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('discardStrays', options, CALL_OPTIONS);
    await discardStrays(this.#source, brokerId, paths, options);
  }

  /** Describes users that have a password, sorted; all if no names are given. @throws MoldauError RESOURCE_NOT_FOUND */
  async describeUsers(names: readonly string[] = [], options: AdminOptions = {}): Promise<readonly UserDescription[]> {
    this.#warn('describeUsers', options, CALL_OPTIONS);
    return await describeUsers(this.#source, names, options);
  }

  /**
   * Creates a user, or replaces the password, which ends the user's connections and tokens. The brokers get a salted hash,
   * which allows a SCRAM login: use TLS.
   *
   * @throws MoldauError UNACCEPTABLE_CREDENTIAL
   */
  async setPassword(user: NewPassword, options: AdminOptions = {}): Promise<UserDescription> {
    this.#checkChange('setPassword', options, CALL_OPTIONS);
    return await setPassword(this.#source, user, options);
  }

  /** Deletes up to 50 users, with their connections, tokens, Allow ACLs and memberships. @throws MoldauError RESOURCE_NOT_FOUND */
  async deleteUsers(names: readonly string[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('deleteUsers', options, CALL_OPTIONS);
    await deleteUsers(this.#source, names, options);
  }

  /**
   * Asks the controllers whether a broker or a controller may stop now. A yes reserves the stop, except with
   * `validateOnly`. With `wait` it asks until the response is yes or `timeoutMs` is over. Needs gRPC addresses.
   *
   * @throws MoldauError BROKER_ID_NOT_REGISTERED for an unknown node
   */
  async mayStop(
    nodeId: number,
    options: ChangeOptions & { readonly wait?: boolean | undefined } = {},
  ): Promise<StopAnswer> {
    this.#warn('mayStop', options, { names: { ...CHANGE_OPTIONS.names, wait: true } });
    return await mayStop(this.#source, nodeId, options);
  }

  /** Describes the quorum of controllers. */
  async describeQuorum(options: AdminOptions = {}): Promise<QuorumDescription> {
    this.#warn('describeQuorum', options, CALL_OPTIONS);
    return deeplyStringifiable(await describeQuorum(this.#source, options));
  }

  /**
   * Adds a controller to the voters, one at a time. It must run and must have caught up.
   *
   * @throws MoldauError DUPLICATE_VOTER, INVALID_REQUEST
   */
  async addVoter(voter: VoterIdentity & { readonly address: string }, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('addVoter', options, CALL_OPTIONS);
    await addVoter(this.#source, voter, options);
  }

  /**
   * Removes a controller from the voters of the metadata quorum. Set `isReplaced` if another directory of the node
   * gets the vote next: {@link mayStop} then waits for it, and the cluster may add it first. `kafka://` cannot say that.
   *
   * @throws MoldauError VOTER_NOT_FOUND, INVALID_REQUEST
   */
  async removeVoter(
    voter: VoterIdentity & { readonly isReplaced?: boolean },
    options: AdminOptions = {},
  ): Promise<void> {
    this.#checkChange('removeVoter', options, CALL_OPTIONS);
    await removeVoter(this.#source, voter, options);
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
    await electLeaders(this.#source, partitions, options);
  }

  /**
   * Compares what a consumer with `read_committed` gets from each replica of a partition. The brokers read their whole
   * logs, so `timeoutMs` applies to each request. A replica that cannot be read is listed as unknown. The leader of a
   * tiered partition also downloads the bucket's copy of the records that are on a disk.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION
   */
  async compareReplicas(
    partition: { readonly topic: string; readonly partition: number },
    options: CompareOptions = {},
  ): Promise<ReplicaComparison> {
    this.#warn('compareReplicas', options, { names: { ...CALL_OPTIONS.names, description: true } });
    return deeplyStringifiable(await compareReplicas(this.#source, partition, options));
  }

  /**
   * Makes an in-sync replica the leader, and replaces another replica with a copy of it. Resolves when that one is in
   * sync again; `timeoutMs` limits the time without progress. Check the result with {@link compareReplicas}, since the
   * leader may change during the copy.
   *
   * @throws MoldauError INVALID_REQUEST; POLICY_VIOLATION if writes would pause; REPLICA_NOT_AVAILABLE if the broker gives up
   */
  async repairReplica(repair: ReplicaRepair, options: RepairOptions = {}): Promise<void> {
    this.#checkChange('repairReplica', options, {
      ...CHANGE_OPTIONS,
      names: { ...CHANGE_OPTIONS.names, allowWritePause: true, onProgress: true },
    });
    await repairReplica(this.#source, repair, options);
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
    await alterPartitionReassignments(this.#source, moves, options);
  }

  /** Returns ongoing reassignments, of these topics or of all. @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION */
  async listPartitionReassignments(
    topics: readonly string[] = [],
    options: AdminOptions = {},
  ): Promise<readonly OngoingReassignment[]> {
    this.#warn('listPartitionReassignments', options, CALL_OPTIONS);
    return await listPartitionReassignments(this.#source, topics, options);
  }

  /** Returns the levels of features that are in force, and those that each node supports. Needs gRPC addresses. */
  async describeFeatures(options: AdminOptions = {}): Promise<FeaturesDescription> {
    this.#warn('describeFeatures', options, CALL_OPTIONS);
    return await describeFeatures(this.#source, options);
  }

  /**
   * Finalizes the level of a feature. From then on, nodes may write data of that level.
   *
   * @throws MoldauError INVALID_UPDATE_VERSION, FEATURE_UPDATE_FAILED
   */
  async updateFeatures(name: string, level: number, options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('updateFeatures', options, CHANGE_OPTIONS);
    await updateFeatures(this.#source, name, level, options);
  }

  /**
   * Creates ACLs. One that exists is no error.
   *
   * @throws MoldauError SECURITY_DISABLED, INVALID_REQUEST; INVALID_ARGUMENT for a name that would match nothing
   */
  async createAcls(acls: readonly NewAcl[], options: AdminOptions = {}): Promise<void> {
    this.#checkChange('createAcls', options, CALL_OPTIONS);
    checkNewAcls(acls, { hasOtherTypes: this.#source.isKafka });
    await createAcls(this.#source, acls, options);
  }

  /** Returns the ACLs that a filter selects, or all, sorted. @throws MoldauError SECURITY_DISABLED */
  async describeAcls(filter: AclFilter = {}, options: AdminOptions = {}): Promise<readonly Acl[]> {
    this.#warn('describeAcls', options, CALL_OPTIONS);
    return await describeAcls(this.#source, filter, options);
  }

  /** Deletes the ACLs that any filter selects, and returns them. `{}` selects all. @throws MoldauError SECURITY_DISABLED */
  async deleteAcls(filters: readonly AclFilter[], options: AdminOptions = {}): Promise<readonly Acl[]> {
    this.#checkChange('deleteAcls', options, CALL_OPTIONS);
    return await deleteAcls(this.#source, filters, options);
  }

  /** Returns the stored members of the teams, which ACLs name as `Group:NAME`. @throws MoldauError UNSUPPORTED_VERSION */
  async describeTeams(options: AdminOptions = {}): Promise<TeamsDescription> {
    this.#warn('describeTeams', options, CALL_OPTIONS);
    return await describeTeams(this.#source, options);
  }

  /**
   * Stores up to 1,000 memberships, all or none. One that exists is no error. Needs gRPC addresses.
   *
   * @throws MoldauError INVALID_REQUEST, POLICY_VIOLATION, SECURITY_DISABLED, UNSUPPORTED_VERSION
   */
  async addTeamMembers(memberships: readonly TeamMembership[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('addTeamMembers', options, CHANGE_OPTIONS);
    checkNewMembers(memberships);
    await alterTeams(this.#source, 'additions', memberships, options);
  }

  /** The opposite of {@link addTeamMembers}. A membership that does not exist is no error. @throws MoldauError */
  async removeTeamMembers(memberships: readonly TeamMembership[], options: ChangeOptions = {}): Promise<void> {
    this.#checkChange('removeTeamMembers', options, CHANGE_OPTIONS);
    await alterTeams(this.#source, 'removals', memberships, options);
  }

  /**
   * Asks a broker whether it would allow an operation, and why. An empty `principal` is this client, which needs no right
   * to ask about itself. An empty `resourceName` then stands for any resource. With `kafka://` addresses, a client can ask
   * only about itself, and about the cluster or one topic or group.
   *
   * @throws MoldauError
   */
  async checkAccess(check: AccessCheck, options: AdminOptions = {}): Promise<AccessDecision> {
    this.#warn('checkAccess', options, CALL_OPTIONS);
    return await checkAccess(this.#source, check, options);
  }

  /**
   * Returns all groups, sorted. Apache Kafka shows that some have no coordinator only to a user who may describe the topic
   * `__consumer_offsets`. For other users, `onUnverified` is called.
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
    return deeplyStringifiable(present(group, 'the described group'));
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
    this.#warn('describeGroups', options, { names: { ...GROUP_OPTIONS.names, ...LIST_OPTIONS.names } });
    const named = groupIds === 'all' ? undefined : groupIds;
    if (groupIds !== 'all') checkList('groupIds', groupIds);
    for (const [index, groupId] of (named ?? []).entries()) checkText(`groupIds[${index}]`, groupId);
    return deeplyStringifiable(await describeGroups(this.#source, named, this.#lagOptions(options)));
  }

  /**
   * Counts the jobs of these share groups, or of all. A group is left out if it is no declared queue and has read no
   * partition, or if the caller may not describe it. Needs gRPC addresses.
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

  /**
   * Stores the declaration of a queue on a topic that exists. The default `mode` is `update`. Programs call
   * `client.ensureQueue`, which also creates the topics. Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION with `kafka://` addresses, POLICY_VIOLATION if another topic has the queue
   */
  async declareQueue(
    declaration: QueueDeclaration,
    options: ChangeOptions & { readonly mode?: DeclareMode | undefined } = {},
  ): Promise<{ readonly created: boolean }> {
    checkObject('declaration', declaration);
    this.#warn('declareQueue', declaration, DECLARATION_OPTIONS);
    this.#checkChange('declareQueue', options, { names: { ...CHANGE_OPTIONS.names, mode: true } });
    const { created } = await declareQueue(this.#source, declaration, options);
    return { created };
  }

  /**
   * Returns the stored declarations of the queues of these topics. A queue that a client of 0.2 has set up may have none.
   *
   * @throws MoldauError UNSUPPORTED_VERSION with `kafka://` addresses
   */
  async queueDeclarations(topics: readonly string[], options: AdminOptions = {}): Promise<readonly QueueDeclaration[]> {
    this.#warn('queueDeclarations', options, CALL_OPTIONS);
    checkList('topics', topics);
    for (const [index, topic] of topics.entries()) checkText(`topics[${index}]`, topic);
    return (await storedQueues(this.#source, topics, options)).map(declarationOf);
  }

  /**
   * Returns a page of the unfinished jobs of a queue. It needs no worker, and changes nothing. Needs gRPC addresses.
   *
   * @throws MoldauError GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION, UNSUPPORTED_VERSION
   */
  async listJobs(filter: JobFilter, options: AdminOptions = {}): Promise<JobPage> {
    checkObject('filter', filter);
    this.#warn('listJobs', filter, JOB_FILTER_OPTIONS);
    this.#warn('listJobs', options, CALL_OPTIONS);
    return deeplyStringifiable(await listJobs(this.#source, filter, callOptions(options)));
  }

  /**
   * Tells whether a job waits, runs, is done, has failed and why, or was cancelled.
   *
   * @throws MoldauError as {@link listJobs} does
   */
  async describeJob(job: JobName, options: AdminOptions = {}): Promise<JobFate> {
    checkObject('job', job);
    this.#warn('describeJob', options, CALL_OPTIONS);
    return await describeJob(this.#source, job, callOptions(options));
  }

  /**
   * Cancels a job that no worker has. It gets no dead letter, and its id is free again.
   *
   * @throws MoldauError as {@link listJobs} does, and POLICY_VIOLATION where a mirror owns the queue
   */
  async cancelJob(job: JobName, options: AdminOptions = {}): Promise<JobChange> {
    checkObject('job', job);
    this.#checkChange('cancelJob', options, CALL_OPTIONS);
    return await alterJob(this.#source, job, 'cancel', callOptions(options));
  }

  /**
   * Cancels all waiting and delayed jobs that a queue has at the call. Running jobs go on, with their retries. After an error
   * some jobs may be cancelled.
   *
   * @throws MoldauError as {@link cancelJob} does
   */
  async purgeQueue(queue: PurgedJobs, options: AdminOptions = {}): Promise<void> {
    checkObject('queue', queue);
    this.#checkChange('purgeQueue', options, CALL_OPTIONS);
    await purgeQueue(this.#source, queue, callOptions(options));
  }

  /** Ends the delay of a job. A pause and a rate limit still apply. @throws MoldauError as {@link cancelJob} does */
  async runJob(job: JobName, options: AdminOptions = {}): Promise<JobChange> {
    checkObject('job', job);
    this.#checkChange('runJob', options, CALL_OPTIONS);
    return await alterJob(this.#source, job, 'run', callOptions(options));
  }

  /**
   * Stops the delivery of jobs to a share group, which need not exist yet. Workers finish the jobs that they have. Resolves when
   * all brokers in service know it. Needs gRPC addresses.
   *
   * @throws MoldauError UNSUPPORTED_VERSION with `kafka://` addresses
   */
  async pauseQueue(group: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('pauseQueue', options, CALL_OPTIONS);
    await setPaused(this.#source, group, true, callOptions(options));
  }

  /** Undoes {@link pauseQueue}. */
  async resumeQueue(group: string, options: AdminOptions = {}): Promise<void> {
    this.#checkChange('resumeQueue', options, CALL_OPTIONS);
    await setPaused(this.#source, group, false, callOptions(options));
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
        askMetadata(
          this.#source,
          { topics: topics === 'all' ? [] : topics, brokersOnly: topics.length === 0 },
          options,
        ),
      onUnverified: options.onUnverified,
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
    return deeplyStringifiable(await describeOpenTransactions(this.#source, this.#listingOptions(options)));
  }

  /**
   * Aborts a transaction that no coordinator knows, in the partitions that answer. Needs Alter on the cluster, and over
   * `kafka://` Describe on the topic `__transaction_state`.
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
    return deeplyStringifiable(await describeTransaction(this.#source, transactionalId, callOptions(options)));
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
    const coordinator = new Coordinator(this.#source, groupId);
    const found = await fetchAfterOwnCommits(this.#source.ownCommits, coordinator, callOptions(options));
    return found.map(withOwnMetadata);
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
    partitions: readonly (PartitionName & ExpectedGroupOffset)[],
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
    warnOfUnknown<Options>(this.#source, call, given, known);
  }
}
