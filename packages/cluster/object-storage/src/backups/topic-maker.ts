import { randomUuid, type TopicId } from '@moldau/base';
import { ControllerService, NewTopicsEntry, type QueueRecord } from '@moldau/proto';
import {
  CLOSED_GROUP_CONFIGS,
  FAILOVER_POINT_CONFIG,
  KEPT_OFFSETS_CONFIG,
  MIRROR_CONFIGS,
  SOURCE_EPOCH_CONFIG,
  TIERING,
} from '@moldau/settings';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { askAsCoordinator, Proposals } from './proposals.ts';

/**
 * The configs that a forked, undeleted or restored topic does not take over from its source. The mirror configs are
 * dropped, because the new topic gets extra control batches at its end, and is then no exact copy of the mirrored
 * topic. The throttles are dropped, because they name the replicas of the old topic.
 */
const UNPORTABLE: ReadonlySet<string> = new Set([
  ...MIRROR_CONFIGS.map(({ name }) => name),
  ...CLOSED_GROUP_CONFIGS.map(({ name }) => name),
  SOURCE_EPOCH_CONFIG.name,
  'leader.replication.throttled.replicas',
  'follower.replication.throttled.replicas',
  FAILOVER_POINT_CONFIG.name,
  KEPT_OFFSETS_CONFIG.name,
]);

export interface TopicOfManifests {
  readonly name: string;
  /** The id of the topic. By default it gets a new one. */
  readonly topicId?: TopicId;
  readonly configs: ReadonlyMap<string, string>;
  /** The replication factor, or -1 for the cluster's default. */
  readonly replicationFactor: number;
  /** The manifest of each partition, with the offset or time at which the records that the partition takes over end. */
  readonly manifests: readonly PartitionManifest[];
  /** The number of partitions of a topic without manifests, which starts empty. */
  readonly partitions?: number;
  /** The declarations of its queues, as its source had them. */
  readonly queues: readonly QueueRecord[];
}

/**
 * Creates topics whose partitions start from existing partition manifests. Its owner must call {@link runDue}
 * regularly.
 */
export class TopicMaker {
  readonly #coordinator: ActiveCoordinator;
  readonly #isOfRestore: boolean;
  readonly #proposals: Proposals<NewTopicsEntry>;

  /** A storage coordinator must have only one instance for each purpose. */
  constructor(coordinator: ActiveCoordinator, purpose: 'fork' | 'restore') {
    this.#coordinator = coordinator;
    this.#isOfRestore = purpose === 'restore';
    const kind = { name: `${purpose}-topics`, codec: NewTopicsEntry, keeps: ({ tierIds }: NewTopicsEntry) => tierIds };
    this.#proposals = new Proposals(coordinator, kind);
  }

  /**
   * Creates all topics or none, even if the broker crashes. The caller must ensure that garbage collection keeps the
   * manifests' objects at the moment of this call.
   *
   * @throws RequestError, and errors of object storage
   */
  async make(wanted: readonly TopicOfManifests[]): Promise<TopicId[]> {
    const { random } = this.#coordinator.context;
    const topics = wanted.map(
      ({ topicId = randomUuid(random), manifests, configs, partitions = manifests.length, ...rest }) => ({
        ...rest,
        topicId,
        manifests,
        partitions,
        tierId: manifests.length > 0 ? randomUuid(random) : '',
        configs: manifests.length > 0 ? new Map(configs).set(TIERING, 'true') : configs,
        leaderEpochs: manifests.map(({ leaderEpoch }) => leaderEpoch + 1),
        queues: rest.queues.map((queue) => queueWithin(queue, manifests)),
      }),
    );
    const records = topics.flatMap(({ tierId, manifests }) =>
      manifests.map((manifest, partition) => ({ tierId, partition, manifest })),
    );
    const isOfRestore = this.#isOfRestore;
    await this.#proposals.propose({ tierIds: topics.map(({ tierId }) => tierId) }, records, () =>
      askAsCoordinator(this.#coordinator, ControllerService.createFromHeads, (fence) => ({
        fence,
        topics,
        isOfRestore,
      })),
    );
    return topics.map(({ topicId }) => topicId);
  }

  runDue(): void {
    this.#proposals.runDue();
  }
}

/** Lowers the starts of a queue to the ends of the new topic. The records that get the later offsets are new jobs. */
function queueWithin(queue: QueueRecord, manifests: readonly PartitionManifest[]): QueueRecord {
  const starts = queue.starts.map(({ offset, historyEnd, leaderEpoch }, partition) => {
    const manifest = manifests[partition];
    const end = Math.max(manifest?.truncation?.end ?? manifest?.end ?? 0, 0);
    return { offset: Math.min(offset, end), historyEnd: Math.min(historyEnd, end), leaderEpoch };
  });
  return { ...queue, starts };
}

/** Returns the configs of a topic that a fork, an undelete or a restore of it takes over. */
export function portableConfigs(configs: ReadonlyMap<string, string> | undefined): Map<string, string> {
  return new Map([...(configs ?? [])].filter(([name]) => !UNPORTABLE.has(name)));
}
