import {
  counter,
  gauge,
  type MetadataOffset,
  type MetricSample,
  RequestError,
  type RpcHandler,
  sleep,
  unaryHandler,
} from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { InternalTopic, type InternalTopicDefinition, Shards } from '@moldau/coordinators';
import { TIER_STATE_TOPIC, topicByName } from '@moldau/metadata';
import { type ClusterProblem, type ManifestsRequest, type ManifestsResponse, TierKeeperService } from '@moldau/proto';
import { Bucket } from '../formats/bucket.ts';
import { isStorageError } from '../formats/storage-error.ts';
import { StorageCoordinatorClient } from './coordinator-client.ts';
import { type CoordinatorContext, METADATA_WAIT_MS } from './coordinator-context.ts';
import { coordinatorProblems } from './coordinator-problems.ts';
import { manifestName } from './coordinator-records.ts';
import { CoordinatorShard } from './coordinator-shard.ts';
import { MANIFESTS_PER_WRITE_MAX } from './coordinator-state.ts';
import type { ActiveCoordinator, CoordinatorTask, CoordinatorTaskMaker } from './coordinator-task.ts';

const START_POLL_MS = 20;

const TOPIC: InternalTopicDefinition = {
  name: TIER_STATE_TOPIC,
  partitions: 1,
  replicationFactor: 3,
  configs: new Map([
    ['durability', 'flushed'],
    ['cleanup.policy', 'compact'],
    // Segments are small, because only closed ones are compacted.
    ['segment.bytes', String(16 * 1024 * 1024)],
  ]),
};

/**
 * The storage coordinator, which is active while this broker leads `__tier_state`. It stores the manifest of each
 * tiered partition, which says which of the partition's records are in the bucket.
 */
export class StorageCoordinator {
  readonly shards: Shards<CoordinatorShard>;
  /** The client through which this broker calls the active storage coordinator, on whichever broker that runs. */
  readonly client: StorageCoordinatorClient;
  readonly #context: CoordinatorContext;
  readonly #makers: CoordinatorTaskMaker[] = [];

  constructor(given: Omit<CoordinatorContext, 'counts' | 'bucket' | 'channels'>, channels: BrokerChannels) {
    const counts = { saves: 0, recoveries: 0, garbageCollections: 0, deletedObjects: 0, failures: 0 };
    const context = { ...given, channels, counts, bucket: given.storage && new Bucket(given, given.storage) };
    const topic = new InternalTopic(context.metadata, TOPIC);
    this.#context = context;
    this.client = new StorageCoordinatorClient(context, channels, topic);
    this.shards = new Shards({
      clock: context.clock,
      topic,
      expiryCheckMs: Infinity,
      create: (of) => new CoordinatorShard(context, of, this.#makers),
    });
  }

  /**
   * Adds a task, which is created anew each time this broker becomes the storage coordinator. Returns a function that
   * gives a request handler the current instance of the task. That function waits briefly until this broker's metadata
   * has reached the given offset, and until the coordinator has started. It throws a RequestError if this broker is not
   * the coordinator.
   */
  addTask<Task extends CoordinatorTask>(
    make: CoordinatorTaskMaker<Task>,
  ): (metadataOffset: MetadataOffset) => Promise<Task> {
    const index = this.#makers.push(make) - 1;
    return async (metadataOffset) => {
      await this.#awaitStart(metadataOffset);
      return this.#shard().tasks[index] as Task;
    };
  }

  /**
   * Returns the storage coordinator that runs on this broker. It waits briefly until this broker's metadata has reached
   * the offset, and until the coordinator has started.
   *
   * @throws RequestError if this broker is not the storage coordinator, or the coordinator is not ready
   */
  async active(metadataOffset: MetadataOffset): Promise<ActiveCoordinator> {
    await this.#awaitStart(metadataOffset);
    return this.#shard().duties;
  }

  handlers(): RpcHandler[] {
    return [
      unaryHandler(TierKeeperService.openHeads, (request) => this.#answer('open', request)),
      unaryHandler(TierKeeperService.commitHeads, (request) => this.#answer('commit', request)),
      unaryHandler(TierKeeperService.saveHeads, async () => {
        try {
          await this.#shard().duties.save();
        } catch (error) {
          if (!isStorageError(error)) throw error;
          throw new RequestError(
            'COORDINATOR_NOT_AVAILABLE',
            `the storage coordinator cannot save the cluster manifest: ${error.message}`,
          );
        }
        return this.#shard().answer('commit', []);
      }),
    ];
  }

  problems(): ClusterProblem[] {
    const shard = this.shards.get(0);
    if (shard === undefined || shard.hasEnded || shard.duties.isNeedless) return [];
    const own = coordinatorProblems(this.#context.nodeId, this.#context.metadata.image(), shard);
    return [...own, ...shard.tasks.flatMap((task) => task.problems?.() ?? [])];
  }

  *samples(): Iterable<MetricSample> {
    const { counts, bucket } = this.#context;
    if (bucket === undefined) return;
    const { requests, errors } = bucket.counts.delete;
    const ofKafka = 'kafka_server_brokertopicmetrics_remotedelete';
    yield counter(`${ofKafka}requests_total`, 'Requests to delete objects from the bucket', requests);
    yield counter(`${ofKafka}errors_total`, 'Failed requests to delete objects', errors);
    const prefix = 'moldau_broker_keeper';
    yield gauge(`${prefix}_heads`, 'Tiered partitions of the cluster, on the leader of __tier_state', this.shards.size);
    yield counter(`${prefix}_catalogs_total`, 'Cluster manifests that were saved in the bucket', counts.saves);
    yield counter(
      `${prefix}_recoveries_total`,
      'Times that an incomplete __tier_state was rebuilt from the cluster manifest',
      counts.recoveries,
    );
    yield counter(`${prefix}_sweeps_total`, 'Finished garbage collections in the bucket', counts.garbageCollections);
    yield counter(`${prefix}_deleted_objects_total`, 'Unused objects that were deleted', counts.deletedObjects);
    yield counter(
      `${prefix}_failures_total`,
      'Failed attempts of the storage coordinator to start, to save the cluster manifest or to collect garbage',
      counts.failures,
    );
    for (const task of this.shards.get(0)?.tasks ?? []) yield* task.samples?.() ?? [];
  }

  async #answer(verb: 'open' | 'commit', { metadataOffset, items }: ManifestsRequest): Promise<ManifestsResponse> {
    if (items.length > MANIFESTS_PER_WRITE_MAX || new Set(items.map(manifestName)).size < items.length)
      throw new RequestError(
        'INVALID_REQUEST',
        `a request may name at most ${MANIFESTS_PER_WRITE_MAX} partition manifests, and each only once`,
      );
    await this.#awaitStart(metadataOffset);
    return this.#shard().answer(verb, items);
  }

  async #awaitStart(metadataOffset: MetadataOffset): Promise<void> {
    const { clock, metadata, timers } = this.#context;
    const deadlineMs = clock.nowMs() + METADATA_WAIT_MS;
    await metadata.awaitOffset(metadataOffset, METADATA_WAIT_MS);
    // Wait briefly for a storage coordinator that is starting, instead of rejecting the request. New partition leaders
    // often call at just that moment, and would report a rejection as an outage.
    while (this.#isStarting && clock.nowMs() < deadlineMs) await sleep(timers, START_POLL_MS);
  }

  get #isStarting(): boolean {
    const { metadata, nodeId } = this.#context;
    const leads = topicByName(metadata.image(), TIER_STATE_TOPIC)?.partitions[0]?.leader === nodeId;
    return leads && this.shards.get(0)?.duties.isReady !== true;
  }

  /** @throws RequestError */
  #shard(): CoordinatorShard {
    const shard = this.shards.of('');
    if (typeof shard === 'string') throw new RequestError(shard, `this broker does not serve ${TIER_STATE_TOPIC} now`);
    if (shard.duties.isReady) return shard;
    throw new RequestError(
      'COORDINATOR_LOAD_IN_PROGRESS',
      'the storage coordinator is starting, or is reloading its state from the bucket; try again',
    );
  }
}
