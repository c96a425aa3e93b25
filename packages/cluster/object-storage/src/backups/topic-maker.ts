import { randomUuid, type TopicId } from '@moldau/base';
import { ControllerService, NewTopicsEntry } from '@moldau/proto';
import { MIRROR_CONFIGS, TIERING } from '@moldau/settings';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { askAsCoordinator, Proposals } from './proposals.ts';

/** A cut appends batches, so the topic is no copy of a mirror's source any more. The throttles name other replicas. */
const UNPORTABLE: ReadonlySet<string> = new Set([
  ...MIRROR_CONFIGS.map(({ name }) => name),
  'leader.replication.throttled.replicas',
  'follower.replication.throttled.replicas',
]);

export interface TopicOfManifests {
  readonly name: string;
  /** Default: a new one. */
  readonly topicId?: TopicId;
  readonly configs: ReadonlyMap<string, string>;
  /** -1 for the cluster's default. */
  readonly replicationFactor: number;
  /** One for each partition, with its cut. */
  readonly manifests: readonly PartitionManifest[];
  /** For a topic without heads, which starts empty. */
  readonly partitions?: number;
}

/** Makes topics whose partitions adopt the given heads. Its owner calls {@link runDue}. */
export class TopicMaker {
  readonly #coordinator: ActiveCoordinator;
  readonly #isOfRestore: boolean;
  readonly #proposals: Proposals<NewTopicsEntry>;

  /** A keeper has one maker for each purpose. */
  constructor(coordinator: ActiveCoordinator, purpose: 'fork' | 'restore') {
    this.#coordinator = coordinator;
    this.#isOfRestore = purpose === 'restore';
    const kind = { name: `${purpose}-topics`, codec: NewTopicsEntry, keeps: ({ tierIds }: NewTopicsEntry) => tierIds };
    this.#proposals = new Proposals(coordinator, kind);
  }

  /**
   * Makes all topics or none, also in a crash. Something must protect the heads from the sweep in the tick of this call.
   *
   * @throws RequestError, and errors of the storage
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

/** Returns the configs of a topic that also hold for a topic with its history. */
export function portableConfigs(configs: ReadonlyMap<string, string> | undefined): Map<string, string> {
  return new Map([...(configs ?? [])].filter(([name]) => !UNPORTABLE.has(name)));
}
