import { type ProducerEpoch, type ProducerId, pureChecksum } from '@moldau/base';
import { BatchBuilder, encodeMarker, recordBatches } from '@moldau/records';
import { SimLogger } from '@moldau/sim-host';
import type { TransactionProducer } from '../../src/coordinator/coordinator-log.ts';
import { InternalTopic } from '../../src/coordinator/internal-topic.ts';
import type { TransactionPartitions } from '../../src/coordinator/transaction-partitions.ts';
import type { MemberInGeneration } from '../../src/groups/group.ts';
import { GroupCoordinator } from '../../src/groups/group-coordinator.ts';
import { GROUP_SETTINGS_DEFAULT } from '../../src/groups/group-settings.ts';
import { offsetsTopic } from '../../src/groups/offsets-topic.ts';
import type { Broker, BrokerConfig } from '../../src/index.ts';
import type { Partition } from '../../src/partition/partition.ts';
import { GroupWorld } from './group-world.ts';

const NO_MEMBER: MemberInGeneration = { memberId: '', instanceId: null, generation: -1 };

/** Brokers whose groups get offsets of transactions. The test writes the markers. */
export class TransactionWorld extends GroupWorld {
  readonly #led = new Map<number, Partition>();

  constructor(seed: string, settings: ConstructorParameters<typeof GroupWorld>[1] = {}) {
    super(seed, { topicPartitions: 1, ...settings });
  }

  override async startBroker(id: number, config: Partial<BrokerConfig> = {}): Promise<Broker> {
    const broker = await super.startBroker(id, config);
    const { groups } = broker;
    const leads = groups.leads.bind(groups);
    groups.leads = (partition) => {
      if (partition.topic === '__consumer_offsets') this.#led.set(id, partition);
      leads(partition);
    };
    return broker;
  }

  /**
   * Returns another coordinator for the groups, which asks the given port before the first commit of a transaction. The
   * coordinator of the broker must not be used any more.
   */
  async coordinatorWith(transactionPartitions: TransactionPartitions): Promise<GroupCoordinator> {
    const partition = this.#led.get(await this.coordinatorId('g'));
    if (partition === undefined) throw new Error('the log of the groups has no leader');
    const link = { call: () => Promise.reject(new Error('the topic exists')) };
    const observer = { image: this.controller.image, awaitOffset: () => Promise.resolve(true) };
    const settings = { ...GROUP_SETTINGS_DEFAULT, topicPartitions: 1 };
    const topic = new InternalTopic(
      { link, observer },
      offsetsTopic(settings, () => observer.image.features),
    );
    const logger = new SimLogger(this.ring, 'second coordinator');
    const shareStates = { delete: () => Promise.reject(new Error('there are no share groups')) };
    const ports = {
      ...this.client,
      hasAuthorizer: false,
      logger,
      transactionPartitions,
      shareStates,
      events: { rebalanced: () => undefined },
    };
    const groups = new GroupCoordinator(ports, topic, settings);
    groups.leads(partition);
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
    const partition = this.#led.get(await this.coordinatorId('g'));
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
