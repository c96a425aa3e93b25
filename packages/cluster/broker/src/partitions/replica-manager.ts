import {
  assert,
  DiskError,
  getOrCreate,
  type Logger,
  NO_LEADER,
  type NodeId,
  type PartitionId,
  type Ports,
  RequestError,
  type TopicId,
} from '@moldau/base';
import type { LogConfig, LogDirectory, PartitionLog } from '@moldau/log';
import {
  type ClusterDelta,
  type ClusterImage,
  isHistoryNote,
  isInternalTopic,
  isReplicaOffline,
  isTopicConfigSet,
  type PartitionState,
  partitionOf,
  type TopicConfig,
  topicById,
  topicByName,
  topicConfig,
  topicConfigValue,
} from '@moldau/metadata';
import type { ReplicaFault } from '@moldau/proto';
import { idleTopicConfigs } from '@moldau/settings';
import { TopicCounters } from './counters.ts';
import type { DataDirectories } from './directories/data-directories.ts';
import type { ReplicaId } from './directories/move-ledger.ts';
import { Handovers } from './handovers.ts';
import { incarnationNumber } from './incarnation-number.ts';
import { Partition } from './partition.ts';
import type { PartitionContext } from './partition-context.ts';
import { hasRemovedTail } from './removed-tail.ts';

/** A replica that the metadata assigns to this broker. Its log may not be open yet. */
interface AssignedReplica {
  readonly topicId: TopicId;
  readonly number: number;
  /** A replica that was removed and assigned again has a new incarnation. */
  readonly incarnationId: string;
  partition: Partition | undefined;
  /** Whether the log is being opened or deleted. Changes of metadata wait until that has ended. */
  busy: boolean;
  directory: LogDirectory | undefined;
  place: Place;
}

/**
 * - `here`: in an online directory, or about to be created there
 * - `offline`: in an offline directory, or its log cannot be opened. The replica waits, since an empty log in its place
 *   would count as complete
 * - `lost`: it was in a replaced directory. Until the controller knows of the loss, the metadata may regard it as
 *   complete. After that it is created again
 */
type Place = 'here' | 'offline' | 'lost';

export interface ReplicaManagerEvents {
  /** A replica is about to be created. Returns the directories that may take it. */
  placesFor(replica: ReplicaId): readonly LogDirectory[];
  /** A replica is gone with its replaced directory. */
  lost(replica: ReplicaId): void;
  /** A replica has its log, and no role yet. */
  opened(partition: Partition): void;
  /** The log of a replica has changed its directory. */
  moved(partition: Partition): void;
  /** A replica is deleted, offline, or about to be replaced with its new copy. */
  closed(partition: Partition): void;
  /** The partition follows a leader in a leader epoch that it may not have followed before. */
  follows(partition: Partition): void;
  /** The partition leads, possibly since an earlier call. Its readers are notified when that ends. */
  leads(partition: Partition): void;
  /** The partition no longer follows a leader. */
  unfollows(partition: Partition): void;
  /**
   * Called when role, state or config may have changed, for a partition that is or was tiered, or recovering from the
   * bucket.
   */
  tiers(partition: Partition): void;
  /** Whether there is proof that the replica's topic was deleted, or that it was moved away. */
  isReleased(log: PartitionLog): boolean;
  /** Reports to the controller that a replica is offline, or that its records are lost. */
  fault(topicId: TopicId, partition: PartitionId, fault: ReplicaFault): void;
}

/**
 * Keeps the replicas of this broker in the state that the applied metadata describes. It acts only after the own
 * registration has been applied: earlier metadata belongs to a previous run, whose leadership the registration has
 * ended.
 */
export class ReplicaManager {
  readonly #ports: Pick<Ports, 'stopProcess'>;
  readonly #logger: Logger;
  readonly #nodeId: NodeId;
  readonly #context: PartitionContext;
  readonly #directories: DataDirectories;
  readonly #events: ReplicaManagerEvents;
  readonly #handovers: Handovers;
  readonly #hosted = new Map<TopicId, Map<PartitionId, AssignedReplica>>();
  readonly #byLog = new Map<PartitionLog, Partition>();
  readonly #byNewCopy = new WeakMap<PartitionLog, Partition>();
  readonly #counters = new Map<string, TopicCounters>();
  readonly #replicaCounts = new Map<LogDirectory, number>();
  #image: ClusterImage | undefined;
  /**
   * After the first activation, a replica that appears in the metadata for the first time cannot have existed here
   * before.
   */
  #wasActivated = false;
  #closed = false;

  constructor(
    ports: Pick<Ports, 'stopProcess' | 'timers'>,
    logger: Logger,
    nodeId: NodeId,
    context: PartitionContext,
    directories: DataDirectories,
    events: ReplicaManagerEvents,
  ) {
    this.#ports = ports;
    this.#logger = logger;
    this.#nodeId = nodeId;
    this.#context = context;
    this.#directories = directories;
    this.#events = events;
    this.#handovers = new Handovers(ports.timers, context);
  }

  get(topicId: TopicId, partition: number): Partition | undefined {
    return this.#hosted.get(topicId)?.get(partition)?.partition;
  }

  /** Returns undefined for a replica that is not assigned to this broker, or not open yet. */
  directoryOf({ topicId, partition }: ReplicaId): LogDirectory | 'offline' | undefined {
    const hosted = this.#hosted.get(topicId)?.get(partition);
    if (hosted?.place === 'offline') return 'offline';
    return hosted?.partition === undefined ? undefined : hosted.directory;
  }

  /** Whether a replica is in the directory, or is being created or deleted there. */
  uses(directory: LogDirectory): boolean {
    return this.#assigned().some((hosted) => hosted.directory === directory);
  }

  /** Called when the log of a replica has changed its directory. */
  moved({ topicId, partition }: ReplicaId, { source, target }: Record<'source' | 'target', LogDirectory>): void {
    const hosted = this.#hosted.get(topicId)?.get(partition);
    if (hosted?.directory === source) this.#assign(hosted, target);
    if (hosted?.partition !== undefined) this.#events.moved(hosted.partition);
  }

  byLog(log: PartitionLog): Partition | undefined {
    return this.#byLog.get(log) ?? this.#byNewCopy.get(log);
  }

  /** Gives a follower an empty new copy. Returns false if its disk lacks the space. */
  async beginNewCopy(partition: Partition, expectedBytes: number): Promise<boolean> {
    const directory = this.directoryOf(partition);
    let hasSpace = true;
    await partition.beginNewCopy(async () => {
      const copy =
        typeof directory === 'object' ? await directory.beginNewCopy(partition.log, expectedBytes) : undefined;
      hasSpace = copy !== 'no space';
      if (typeof copy !== 'object') return undefined;
      this.#byNewCopy.set(copy, partition);
      return copy;
    });
    return hasSpace;
  }

  /** Gives up the new copy of a replica, which goes on with its old log. */
  discardNewCopy(partition: Partition): void {
    const directory = this.directoryOf(partition);
    if (typeof directory === 'object') directory.discardNewCopy(partition.log);
    partition.newCopy = undefined;
    partition.wantsNewCopy = false;
  }

  /** Closes a replica whose new copy is whole, and opens it again with that copy. */
  replaceWithNewCopy(partition: Partition): void {
    const { topicId, topic, partition: number, log } = partition;
    const hosted = this.#hosted.get(topicId)?.get(number);
    const directory = hosted?.directory;
    assert(hosted !== undefined && directory !== undefined, 'a follower has a directory', { topic, number });
    this.#forget(partition);
    hosted.partition = undefined;
    hosted.busy = true;
    directory.replaceWithNewCopy(log).then(
      () => {
        hosted.busy = false;
        // The replica was moved to `stray/` meanwhile.
        if (directory.get(topicId, number) === undefined) this.#remove(hosted);
        this.#context.counters.newCopies++;
        this.#logger.info('replica is replaced with its new copy', { topic, partition: number });
        if (this.#image === undefined) return;
        const state = partitionOf(this.#image, topicId, number);
        if (state === undefined) this.#drop(topicId, number);
        else this.#want(state);
      },
      (err: unknown) => {
        hosted.busy = false;
        if (!(err instanceof DiskError)) this.#ports.stopProcess(err);
        this.#logger.error('replica cannot be replaced with its new copy', { topic, partition: number, err });
        this.#setOffline(hosted);
      },
    );
  }

  partitions(): Iterable<Partition> {
    return this.#byLog.values();
  }

  *led(): Iterable<Partition> {
    for (const partition of this.#byLog.values()) if (partition.leader !== undefined) yield partition;
  }

  topicCounters(): ReadonlyMap<string, TopicCounters> {
    return this.#counters;
  }

  /** Starts to act on metadata, which now includes the own registration. */
  activate(image: ClusterImage): void {
    this.#image = image;
    for (const hosted of this.#assigned()) if (hosted.place !== 'here') this.#find(hosted);
    for (const topic of image.topics.values()) for (const state of topic.partitions) this.#want(state);
    this.#wasActivated = true;
    for (const { topicId, number } of this.#assigned()) {
      if (partitionOf(image, topicId, number) === undefined) this.#drop(topicId, number);
    }
    this.#putStraysAside(image);
  }

  /** Stops leading and following until the next registration. */
  deactivate(): void {
    this.#image = undefined;
    for (const partition of this.#byLog.values()) this.#standDown(partition);
  }

  apply(image: ClusterImage, delta: ClusterDelta): void {
    if (this.#image === undefined) return;
    this.#image = image;
    if (delta.mayBeRewound) this.activate(image);
    for (const topic of delta.topicsDeleted) {
      for (const { topicId, partition } of topic.partitions) this.#drop(topicId, partition);
      if (topicByName(image, topic.name) === undefined) this.#counters.delete(topic.name);
    }
    for (const { after } of delta.partitions) this.#want(after);
    for (const { marks } of delta.mirrorPoints)
      for (const { topicId, partition } of marks) this.get(topicId, partition)?.markChanged();
    const resources = delta.configs.filter((each) => !isHistoryNote(each));
    // A change of the default affects all topics without a value of their own. One pass serves all such changes.
    const named = resources.filter(({ type }) => type === 'topic').map(({ name }) => name);
    const others = named.length < resources.length ? this.#topics() : [];
    for (const topic of new Set([...named, ...others])) this.#configChanged(image, topic);
  }

  /** Applies a change of role that had to wait for a truncation or a handover. */
  changed(partition: Partition): void {
    const state = this.#image && partitionOf(this.#image, partition.topicId, partition.partition);
    if (state !== undefined) this.#want(state);
    else if (partition.isHandingOver) this.#standDown(partition);
  }

  /** Sets the replicas of a failed data directory offline. */
  directoryOffline(directory: LogDirectory): void {
    for (const hosted of this.#assigned()) if (hosted.directory === directory) this.#setOffline(hosted);
  }

  /** Creates a lost replica again, after the controller has confirmed its loss. */
  lossReported(topicId: TopicId, partition: PartitionId): void {
    const hosted = this.#hosted.get(topicId)?.get(partition);
    if (hosted?.place !== 'lost') return;
    hosted.place = 'here';
    const state = this.#image && partitionOf(this.#image, topicId, partition);
    if (state !== undefined) this.#want(state);
  }

  /** Ends all roles for good, because the broker stops. A leader first hands over to its successor in this metadata. */
  leave(image: ClusterImage): void {
    this.#closed = true;
    this.#image &&= image;
    for (const partition of this.#byLog.values()) {
      const state = partitionOf(image, partition.topicId, partition.partition);
      if (state === undefined || !this.#handovers.delays(partition, state.leader)) this.#standDown(partition);
    }
  }

  /** Resolves when no replica waits for a handover. */
  handedOver(): Promise<void> {
    return this.#handovers.allEnded();
  }

  close(): void {
    this.#closed = true;
    this.deactivate();
  }

  #want(state: PartitionState): void {
    const { topicId, partition: number } = state;
    const own = state.replicas.find((replica) => replica.brokerId === this.#nodeId);
    let hosted = this.#hosted.get(topicId)?.get(number);
    if (hosted?.partition !== undefined && this.#handovers.delays(hosted.partition, state.leader)) return;
    if (this.#closed) {
      if (hosted?.partition !== undefined) this.#standDown(hosted.partition);
      return;
    }
    if (own === undefined) {
      if (hosted !== undefined) this.#drop(topicId, number);
      return;
    }
    const { incarnationId } = own;
    if (hosted !== undefined && hosted.incarnationId !== incarnationId) {
      // The new incarnation is handled when the old log has been opened and deleted.
      this.#drop(topicId, number);
      hosted = this.#hosted.get(topicId)?.get(number);
      if (hosted !== undefined) return;
    }
    if (hosted === undefined) {
      hosted = {
        topicId,
        number,
        incarnationId,
        partition: undefined,
        busy: false,
        directory: undefined,
        place: 'here',
      };
      getOrCreate(this.#hosted, topicId, () => new Map()).set(number, hosted);
      if (!this.#wasActivated) this.#find(hosted);
    }
    if (hosted.place === 'offline' && this.#countsOn(state)) this.#events.fault(topicId, number, 'offline');
    if (hosted.busy || hosted.place !== 'here') return;
    if (hosted.partition === undefined) this.#open(hosted);
    else this.#applyRole(hosted.partition, state);
  }

  /**
   * Finds out whether a replica from an earlier run, or from before its directory failed, is in an online directory.
   */
  #find(hosted: AssignedReplica): void {
    const { topicId, number, directory } = hosted;
    const incarnation = incarnationNumber(hosted.incarnationId);
    const isHere = this.#directories.online.some(
      (online) => online.get(topicId, number)?.name.incarnation === incarnation,
    );
    const mayBeHidden = this.#directories.mayHide(directory?.directoryId);
    if (!isHere && mayBeHidden) {
      hosted.place = 'offline';
      this.#events.fault(topicId, number, 'offline');
    } else if (!isHere && this.#directories.hasReplaced) {
      hosted.place = 'lost';
      this.#events.lost({ topicId, partition: number });
      this.#events.fault(topicId, number, 'damaged');
    } else {
      hosted.place = 'here';
    }
  }

  /** Whether the metadata regards this broker's replica as one that can lead. */
  #countsOn(state: PartitionState): boolean {
    const { isr, elr } = state;
    return isr.includes(this.#nodeId) || (elr.includes(this.#nodeId) && !isReplicaOffline(state, this.#nodeId));
  }

  /** Applies the role and the configs from the metadata. */
  #applyRole(partition: Partition, state: PartitionState): void {
    const image = this.#image;
    if (image === undefined || partition.isChanging) return;
    const config = topicConfig(image, partition.topic);
    // Configs may have changed while the log was being opened or while the broker was inactive. Those of an internal
    // topic also depend on the features.
    if (config !== partition.config || isInternalTopic(partition.topic)) partition.log.setConfig(toLogConfig(config));
    const wasOfTier = isOfTier(partition);
    partition.setTierId(topicById(image, state.topicId)?.tierId ?? '');
    partition.update(state, config);
    if (this.#beginTailRemoval(partition)) return;
    if (state.leader === this.#nodeId && partition.isCopyingAnew) {
      const fields = { topic: partition.topic, partition: state.partition };
      this.#logger.warn('replica is elected before its new copy is whole, and leads with its old log', fields);
      this.discardNewCopy(partition);
    }
    if (state.leader === this.#nodeId && state.isRecoveringFromBucket) {
      if (partition.role.kind === 'follower') this.#events.unfollows(partition);
      partition.beginRecoveryFromBucket();
    } else if (state.leader === this.#nodeId) {
      if (partition.role.kind === 'follower') this.#events.unfollows(partition);
      partition.lead();
      this.#events.leads(partition);
    } else if (state.leader === NO_LEADER) {
      this.#standDown(partition);
    } else {
      partition.follow();
      this.#events.follows(partition);
    }
    if (wasOfTier || isOfTier(partition)) this.#events.tiers(partition);
  }

  /** Returns whether the replica must first drop records that a failback has removed. It gets its role after that. */
  #beginTailRemoval(partition: Partition): boolean {
    const { log, state, config, topic } = partition;
    const { tailRemoval } = state;
    if (tailRemoval === undefined || tailRemoval.leaderEpoch === partition.checkedRemovalEpoch) return false;
    partition.checkedRemovalEpoch = tailRemoval.leaderEpoch;
    if (!hasRemovedTail(log, state, config)) return false;
    const fields = { topic, partition: state.partition, offset: tailRemoval.offset, endOffset: log.endOffset };
    this.#logger.info('replica drops the records that a failback has removed', fields);
    this.#standDown(partition);
    partition.removeTail(tailRemoval.offset).catch((err: unknown) => {
      // After these errors the replica is deleted, or offline with its directory.
      if (!(err instanceof DiskError || err instanceof RequestError)) this.#ports.stopProcess(err);
      this.#logger.warn('replica cannot drop the records that a failback has removed', { ...fields, err });
    });
    return true;
  }

  #standDown(partition: Partition): void {
    this.#handovers.end(partition);
    if (partition.role.kind === 'follower') this.#events.unfollows(partition);
    const wasOfTier = isOfTier(partition);
    partition.stepDown();
    if (wasOfTier) this.#events.tiers(partition);
  }

  #open(hosted: AssignedReplica): void {
    const { topicId, number } = hosted;
    const image = this.#image;
    const topic = image && topicById(image, topicId);
    if (image === undefined || topic === undefined) return;
    const config = topicConfig(image, topic.name);
    hosted.busy = true;
    this.#openLog(hosted, toLogConfig(config)).then(
      (log) => {
        hosted.busy = false;
        if (this.#closed || hosted.place !== 'here') return;
        const { directory } = hosted;
        // The directory may have failed and come back meanwhile. It is then another object.
        const isOpen = directory !== undefined && this.#directories.online.includes(directory);
        if (log === undefined || !isOpen) return this.#setOffline(hosted);
        const state = this.#image && partitionOf(this.#image, topicId, number);
        if (state !== undefined) {
          const counters = this.#countersOf(topic.name);
          hosted.partition = new Partition(this.#context, log, { topic: topic.name, state, config, counters });
          this.#byLog.set(log, hosted.partition);
          hosted.partition.newCopy = directory.newCopyOf(log);
          if (hosted.partition.newCopy !== undefined) this.#byNewCopy.set(hosted.partition.newCopy, hosted.partition);
          this.#events.opened(hosted.partition);
          this.#want(state);
        } else if (this.#image !== undefined) {
          // The replica was deleted meanwhile.
          this.#drop(topicId, number);
        } else {
          this.#remove(hosted);
        }
      },
      (error: unknown) => {
        hosted.busy = false;
        if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
        this.#logger.error('replica cannot be opened', { topic: topic.name, partition: number, err: error });
        this.#setOffline(hosted);
      },
    );
  }

  async #openLog(hosted: AssignedReplica, config: LogConfig): Promise<PartitionLog | undefined> {
    const { topicId, number } = hosted;
    const incarnation = incarnationNumber(hosted.incarnationId);
    const found = this.#directories.online.flatMap((directory) => {
      const log = directory.get(topicId, number);
      return log === undefined ? [] : [{ directory, log }];
    });
    const copies = found.filter(({ log }) => log.name.incarnation === incarnation);
    if (copies.length > 1) {
      // One copy is outdated, and it is unknown which. An outdated copy must not be elected.
      const paths = copies.map(({ log }) => log.directory);
      this.#logger.error('replica has two copies; move one away and restart', { topicId, partition: number, paths });
      return undefined;
    }
    for (const { directory, log } of found) {
      // A log of another incarnation was never compared with the logs of this one's leaders.
      if (log.name.incarnation !== incarnation) await directory.moveToStray([log.name]);
    }
    const [copy] = copies;
    const directory = copy?.directory ?? this.#emptiest(this.#events.placesFor({ topicId, partition: number }));
    if (directory === undefined) return undefined;
    this.#assign(hosted, directory);
    if (copy === undefined) return directory.create({ topicId, partition: number, incarnation, config });
    copy.log.setConfig(config);
    return copy.log;
  }

  #drop(topicId: TopicId, number: number): void {
    const hosted = this.#hosted.get(topicId)?.get(number);
    if (hosted === undefined || hosted.busy) return;
    if (hosted.partition !== undefined) this.#forget(hosted.partition);
    hosted.partition = undefined;
    const { directory } = hosted;
    if (directory === undefined || !this.#directories.online.includes(directory)) {
      this.#remove(hosted);
      return;
    }
    const log = directory.get(topicId, number);
    if (log !== undefined && !this.#events.isReleased(log)) {
      this.#preserve(directory, log);
      this.#remove(hosted);
      this.#replicaCounts.set(directory, this.#replicasIn(directory) - 1);
      return;
    }
    hosted.busy = true;
    directory.delete(topicId, number).then(
      () => {
        hosted.busy = false;
        this.#remove(hosted);
        this.#replicaCounts.set(directory, this.#replicasIn(directory) - 1);
        // The replica may have been assigned again meanwhile, as a new incarnation.
        const state = this.#image && partitionOf(this.#image, topicId, number);
        if (state !== undefined) this.#want(state);
      },
      (error: unknown) => {
        hosted.busy = false;
        if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
        this.#logger.error('replica cannot be deleted', { topicId, partition: number, err: error });
      },
    );
  }

  #assigned(): AssignedReplica[] {
    return [...this.#hosted.values()].flatMap((ofTopic) => [...ofTopic.values()]);
  }

  #remove({ topicId, number }: AssignedReplica): void {
    const ofTopic = this.#hosted.get(topicId);
    ofTopic?.delete(number);
    if (ofTopic?.size === 0) this.#hosted.delete(topicId);
  }

  #setOffline(hosted: AssignedReplica): void {
    if (hosted.place === 'offline') return;
    hosted.place = 'offline';
    if (hosted.partition !== undefined) this.#forget(hosted.partition);
    hosted.partition = undefined;
    this.#events.fault(hosted.topicId, hosted.number, 'offline');
  }

  #forget(partition: Partition): void {
    this.#standDown(partition);
    this.#byLog.delete(partition.log);
    this.#events.closed(partition);
  }

  /** Leaves a log in its place, so that it serves again if later metadata knows it. */
  #preserve(directory: LogDirectory, log: PartitionLog): void {
    this.#logger.warn('replica is not in the metadata, and is kept; see moldau replica strays', {
      path: log.directory,
    });
    directory.preserve(log);
  }

  /** Handles the logs that the metadata does not assign to this broker. None is deleted: the metadata may be wrong. */
  #putStraysAside(image: ClusterImage): void {
    for (const directory of this.#directories.online) {
      const strays = [...directory.logs()].filter((log) => {
        const { topicId, partition } = log.name;
        const state = partitionOf(image, topicId, partition);
        if (state?.replicas.some((replica) => replica.brokerId === this.#nodeId)) return false;
        assert(!this.#byLog.has(log), 'a stray is not an active replica', { topicId, partition });
        if (!this.#events.isReleased(log)) {
          this.#preserve(directory, log);
          return false;
        }
        this.#logger.info('replica is obsolete; moving it to stray/', { topicId, partition });
        return true;
      });
      if (strays.length === 0) continue;
      directory.moveToStray(strays.map(({ name }) => name)).catch((error: unknown) => {
        if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
      });
    }
  }

  #configChanged(image: ClusterImage, name: string): void {
    const topic = topicByName(image, name);
    if (topic === undefined) return;
    const config = topicConfig(image, name);
    const isOwn = (each: string): boolean => isTopicConfigSet(image, name, each);
    for (const reason of idleTopicConfigs((each) => topicConfigValue(image, name, each), isOwn))
      this.#logger.warn('topic config has no effect', { topic: name, reason });
    for (const state of topic.partitions) {
      const partition = this.get(topic.topicId, state.partition);
      if (partition === undefined || partition.isHandingOver) continue;
      partition.log.setConfig(toLogConfig(config));
      const wasOfTier = isOfTier(partition);
      partition.setTierId(topic.tierId);
      partition.update(state, config);
      if (wasOfTier || isOfTier(partition)) this.#events.tiers(partition);
    }
  }

  #topics(): ReadonlySet<string> {
    const topics = new Set<string>();
    for (const { topic } of this.#byLog.values()) topics.add(topic);
    return topics;
  }

  /**
   * Returns the directory with the fewest replicas. Counts replicas that are still being created, since many are
   * created in one turn.
   */
  #emptiest([first, ...others]: readonly LogDirectory[]): LogDirectory | undefined {
    let emptiest = first;
    for (const directory of others) {
      if (emptiest !== undefined && this.#replicasIn(directory) < this.#replicasIn(emptiest)) emptiest = directory;
    }
    return emptiest;
  }

  #replicasIn(directory: LogDirectory): number {
    return this.#replicaCounts.get(directory) ?? 0;
  }

  #assign(hosted: AssignedReplica, directory: LogDirectory): void {
    if (hosted.directory !== undefined)
      this.#replicaCounts.set(hosted.directory, this.#replicasIn(hosted.directory) - 1);
    hosted.directory = directory;
    this.#replicaCounts.set(directory, this.#replicasIn(directory) + 1);
  }

  #countersOf(topic: string): TopicCounters {
    let counters = this.#counters.get(topic);
    if (counters === undefined) {
      counters = new TopicCounters();
      this.#counters.set(topic, counters);
    }
    return counters;
  }
}

function isOfTier({ tierId, isRecoveringFromBucket }: Partition): boolean {
  return tierId !== '' || isRecoveringFromBucket;
}

function toLogConfig(config: TopicConfig): LogConfig {
  const { isCompacted, compactionLagMsMin: lagMsMin, compactionLagMsMax: lagMsMax } = config;
  const compaction = {
    dirtyRatioMin: config.cleanableDirtyRatioMin,
    lagMsMin,
    // Otherwise each segment would be overdue when it reaches the minimum, and cause a compaction of the whole log.
    lagMsMax: lagMsMax > lagMsMin ? lagMsMax : lagMsMin + lagMsMax,
    tombstoneMs: config.deleteRetentionMs,
    keepsHistory: config.keyIndex === 'history',
  };
  const groups = config.queueGroups;
  return {
    durability: config.durability,
    segmentBytesMax: config.segmentBytes,
    // Only closed segments are compacted.
    segmentMsMax: isCompacted ? Math.min(config.segmentMs, lagMsMax) : config.segmentMs,
    retentionMs: config.followsSource && config.localRetentionMs === config.retentionMs ? -1 : config.localRetentionMs,
    retentionBytes: config.localRetentionBytes,
    compaction: isCompacted ? compaction : undefined,
    isTiered: config.isTiered,
    queues:
      groups.length === 0
        ? undefined
        : { groups, ageMsMin: config.jobIdWindowMs, tombstoneMs: config.deleteRetentionMs },
  };
}
