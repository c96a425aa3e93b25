import { randomUuid, type TopicId } from '@moldau/base';
import { ControllerService, NewTopicsNote } from '@moldau/proto';
import { MIRROR_CONFIGS, TIERING } from '@moldau/settings';
import type { ActiveKeeper } from '../coordinator/coordinator-task.ts';
import type { Head } from '../formats/partition-manifest.ts';
import { askAsKeeper, Proposals } from './proposals.ts';

/** A cut appends batches, so the topic is no copy of a mirror's source any more. The throttles name other replicas. */
const UNPORTABLE: ReadonlySet<string> = new Set([
  ...MIRROR_CONFIGS.map(({ name }) => name),
  'leader.replication.throttled.replicas',
  'follower.replication.throttled.replicas',
]);

export interface TopicOfHeads {
  readonly name: string;
  /** Default: a new one. */
  readonly topicId?: TopicId;
  readonly configs: ReadonlyMap<string, string>;
  /** -1 for the cluster's default. */
  readonly replicationFactor: number;
  /** One for each partition, with its cut. */
  readonly heads: readonly Head[];
  /** For a topic without heads, which starts empty. */
  readonly partitions?: number;
}

/** Makes topics whose partitions adopt the given heads. Its owner calls {@link runDue}. */
export class TopicMaker {
  readonly #keeper: ActiveKeeper;
  readonly #isOfRestore: boolean;
  readonly #proposals: Proposals<NewTopicsNote>;

  /** A keeper has one maker for each purpose. */
  constructor(keeper: ActiveKeeper, purpose: 'fork' | 'restore') {
    this.#keeper = keeper;
    this.#isOfRestore = purpose === 'restore';
    const kind = { name: `${purpose}-topics`, codec: NewTopicsNote, keeps: ({ tierIds }: NewTopicsNote) => tierIds };
    this.#proposals = new Proposals(keeper, kind);
  }

  /**
   * Makes all topics or none, also in a crash. Something must protect the heads from the sweep in the tick of this call.
   *
   * @throws RequestError, and errors of the storage
   */
  async make(wanted: readonly TopicOfHeads[]): Promise<TopicId[]> {
    const { random } = this.#keeper.context;
    const topics = wanted.map(
      ({ topicId = randomUuid(random), heads, configs, partitions = heads.length, ...rest }) => ({
        ...rest,
        topicId,
        heads,
        partitions,
        tierId: heads.length > 0 ? randomUuid(random) : '',
        configs: heads.length > 0 ? new Map(configs).set(TIERING, 'true') : configs,
        leaderEpochs: heads.map(({ leaderEpoch }) => leaderEpoch + 1),
      }),
    );
    const records = topics.flatMap(({ tierId, heads }) =>
      heads.map((head, partition) => ({ tierId, partition, head })),
    );
    const isOfRestore = this.#isOfRestore;
    await this.#proposals.propose({ tierIds: topics.map(({ tierId }) => tierId) }, records, () =>
      askAsKeeper(this.#keeper, ControllerService.createFromHeads, (fence) => ({ fence, topics, isOfRestore })),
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
