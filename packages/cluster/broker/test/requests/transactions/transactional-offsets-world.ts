import { type ProducerEpoch, type ProducerId, pureChecksum } from '@moldau/base';
import {
  GROUP_SETTINGS_DEFAULT,
  GroupCoordinator,
  type MemberInGeneration,
  OFFSETS_TOPIC,
  type TransactionPartitions,
  type TransactionProducer,
} from '@moldau/coordinators';
import { BatchBuilder, encodeMarker, recordBatches } from '@moldau/records';
import type { Partition } from '../../../src/partitions/partition.ts';
import { GroupWorld } from '../../support/group-world.ts';

const NO_MEMBER: MemberInGeneration = { memberId: '', instanceId: null, generation: -1 };

/** Brokers whose groups get offsets of transactions. The test writes the markers. */
export class TransactionalOffsetsWorld extends GroupWorld {
  constructor(seed: string, settings: ConstructorParameters<typeof GroupWorld>[1] = {}) {
    super(seed, { topicPartitions: 1, ...settings });
  }

  /** Returns the leader's replica of the offsets topic. */
  async #replica(): Promise<Partition | undefined> {
    const topicId = this.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
    return this.broker(await this.coordinatorId('g')).replica(topicId, 0);
  }

  /**
   * Returns another coordinator for the groups, which asks the given port before the first commit of a transaction. The
   * coordinator of the broker must not be used any more.
   */
  async coordinatorWith(transactionPartitions: TransactionPartitions): Promise<GroupCoordinator> {
    const partition = await this.#replica();
    if (partition === undefined) throw new Error('the log of the groups has no leader');
    const groups = new GroupCoordinator(this.client, {
      metadata: {
        image: () => this.controller.image,
        createTopics: () => Promise.reject(new Error('the topic exists')),
      },
      settings: { ...GROUP_SETTINGS_DEFAULT, topicPartitions: 1 },
      heapBytes: 2 ** 30,
      hasAuthorizer: false,
      transactionPartitions,
      shareStates: { delete: () => Promise.reject(new Error('there are no share groups')) },
      events: { rebalanced: () => undefined, evicted: () => undefined },
    });
    groups.shards.leads(partition);
    await this.until(() => groups.inspect(0)?.fault === undefined);
    return groups;
  }

  /** Commits an offset of `t` in a transaction. Returns the error. */
  async commitInTransaction(
    producer: TransactionProducer,
    offset: number,
    from: Partial<MemberInGeneration> & { readonly partition?: number } = {},
  ): Promise<string | undefined> {
    const { partition = 0, ...member } = from;
    const shard = (await this.coordinator('g')).inspect(0);
    if (shard === undefined) throw new Error('the coordinator has no groups');
    const joined = { ...producer, joinedAfter: shard.replica.log.lastMarkerEnd(producer.producerId) };
    const entry = {
      offset,
      leaderEpoch: 3,
      metadata: '',
      committedMs: shard.ageMs,
      expiresMs: undefined,
      topicId: this.topicId,
    };
    const offsets = [{ topic: 't', partition, entry }];
    return this.settle(
      new Promise((resolve) => {
        shard.commitInTransaction('g', { ...NO_MEMBER, ...member }, joined, offsets, resolve);
      }),
    );
  }

  /** Writes a marker to the log of the groups, as the coordinator of the transaction has it done. */
  async end(producerId: ProducerId, producerEpoch: ProducerEpoch, outcome: 'abort' | 'commit'): Promise<void> {
    const partition = await this.#replica();
    if (partition?.leader === undefined) throw new Error('the log of the groups has no leader');
    const builder = new BatchBuilder({
      transactional: true,
      control: true,
      producer: { producerId, producerEpoch, baseSequence: -1 },
    });
    builder.append(encodeMarker({ outcome, coordinatorEpoch: 0 }), 0);
    partition.append(recordBatches(builder.finish(pureChecksum)), partition.leader);
    await this.run(500);
  }
}
