import { errorCodeFromNumber, isRetriable, NO_ERROR, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import {
  type Api,
  addOffsetsToTxn,
  addPartitionsToTxn,
  consumerGroupHeartbeat,
  endTxn,
  findCoordinator,
  initProducerId,
  joinGroup,
  offsetFetch,
  produce,
  type RequestInput,
  type ResponseOf,
  syncGroup,
  txnOffsetCommit,
} from '@moldau/kafka-protocol';
import { BatchBuilder, readBatchRecords, splitBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { BROKERS, TIMEOUT_MS, TransactionCoordinatorWorld } from './transaction-coordinator-world.ts';

const ATTEMPTS_MAX = 300;
const INPUT = 0;
const OUTPUTS = [1, 2];

/** A coordinator, or the leader of a partition of `t`. */
type Place = 'group' | 'transaction' | number;

/** Reads a partition, and writes each record to two others, with its offset, in one transaction. Speaks the Kafka protocol. */
class Pipeline {
  readonly #world: TransactionCoordinatorWorld;
  /** Whether it uses the requests of Kafka 4: KIP-848 and KIP-890. */
  readonly #isNew: boolean;
  #producer = { producerId: -1, producerEpoch: -1 };
  #member = { memberId: 'member', generationIdOrMemberEpoch: -1 };
  /** Next sequence number of the producer's epoch by partition. */
  #sequences = new Map<number, number>();

  constructor(world: TransactionCoordinatorWorld, isNew: boolean) {
    this.#world = world;
    this.#isNew = isNew;
  }

  async start(): Promise<void> {
    const producer = { transactionalId: 'x', transactionTimeoutMs: 10 * TIMEOUT_MS };
    const { producerId, producerEpoch } = await this.#ask('transaction', initProducerId, 4, producer);
    this.#producer = { producerId, producerEpoch };
    if (this.#isNew) {
      const join = { groupId: 'g', memberId: 'member', memberEpoch: 0, rebalanceTimeoutMs: TIMEOUT_MS };
      const request = { ...join, subscribedTopicNames: ['t'], topicPartitions: [] };
      const { memberEpoch } = await this.#ask('group', consumerGroupHeartbeat, 1, request);
      this.#member = { memberId: 'member', generationIdOrMemberEpoch: memberEpoch };
      return;
    }
    const { memberId, generationId } = await this.#ask('group', joinGroup, 3, {
      groupId: 'g',
      memberId: '',
      sessionTimeoutMs: TIMEOUT_MS,
      rebalanceTimeoutMs: TIMEOUT_MS,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: new Uint8Array() }],
    });
    const assignments = [{ memberId, assignment: new Uint8Array() }];
    await this.#ask('group', syncGroup, 2, { groupId: 'g', generationId, memberId, assignments });
    this.#member = { memberId, generationIdOrMemberEpoch: generationId };
  }

  /** Transforms all new input in one transaction. All brokers that it depends on are replaced meanwhile. */
  async transform(name: string, committed: boolean): Promise<void> {
    const from = Math.max(0, await this.committed());
    const input = await this.#world.read({ topicId: this.#world.topicId, partition: INPUT }, from);
    const texts = splitBatches(input).flatMap(({ header, position }) => {
      return readBatchRecords(input, header, position).map(
        ({ value }) => `${name} ${utf8Decode(value ?? new Uint8Array())}`,
      );
    });
    if (!this.#isNew) {
      const { producerId: v3AndBelowProducerId, producerEpoch: v3AndBelowProducerEpoch } = this.#producer;
      const v3AndBelowTopics = [{ name: 't', partitions: OUTPUTS }];
      const producer = { v3AndBelowTransactionalId: 'x', v3AndBelowProducerId, v3AndBelowProducerEpoch };
      await this.#ask('transaction', addPartitionsToTxn, 3, { ...producer, v3AndBelowTopics });
    }
    for (const partition of OUTPUTS) {
      await this.#produce(partition, texts);
      await this.#replace(partition);
    }
    const transaction = { transactionalId: 'x', ...this.#producer, groupId: 'g' };
    if (!this.#isNew) await this.#ask('transaction', addOffsetsToTxn, 3, transaction);
    await this.#replace('group');
    const partitions = [{ partitionIndex: INPUT, committedOffset: from + texts.length, committedMetadata: '' }];
    const offsets = { ...transaction, ...this.#member, topics: [{ name: 't', partitions }] };
    await this.#ask('group', txnOffsetCommit, this.#isNew ? 5 : 4, offsets);
    await this.#replace('group');
    await this.#replace('transaction');
    const end = { transactionalId: 'x', ...this.#producer, committed };
    const { producerId, producerEpoch } = await this.#ask('transaction', endTxn, this.#isNew ? 5 : 4, end);
    if (!this.#isNew) return;
    this.#producer = { producerId, producerEpoch };
    this.#sequences.clear();
  }

  /** The offset from which the group continues, without open transactions; -1 at the beginning. */
  async committed(): Promise<number> {
    const topics = [{ name: 't', partitionIndexes: [INPUT] }];
    const { groups } = await this.#ask('group', offsetFetch, 8, {
      groups: [{ groupId: 'g', topics }],
      requireStable: true,
    });
    return groups[0]?.topics[0]?.partitions[0]?.committedOffset ?? -1;
  }

  async #produce(partition: number, texts: readonly string[]): Promise<void> {
    const baseSequence = this.#sequences.get(partition) ?? 0;
    this.#sequences.set(partition, baseSequence + texts.length);
    const builder = new BatchBuilder({ transactional: true, producer: { ...this.#producer, baseSequence } });
    for (const text of texts) builder.append({ key: null, value: utf8Encode(text), headers: [] }, 1000);
    const topicData = [{ name: 't', partitionData: [{ index: partition, records: builder.finish(pureChecksum) }] }];
    const request = { transactionalId: 'x', acks: -1, timeoutMs: 2000, topicData };
    await this.#ask(partition, produce, this.#isNew ? 12 : 11, request);
  }

  /** Kills the broker. It starts again when the next one is killed, so that its requests need another one until then. */
  async #replace(place: Place): Promise<void> {
    const world = this.#world;
    for (const id of BROKERS) if (!world.isUp(id)) await world.startBroker(id);
    await world.run(5000);
    world.kill(await this.#find(place));
  }

  /** Sends the request until the broker that is responsible now answers it. */
  async #ask<A extends Api>(
    place: Place,
    api: A,
    apiVersion: number,
    request: RequestInput<A>,
  ): Promise<ResponseOf<A>> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const client = this.#world.kafka(await this.#find(place));
      const sent = client.send(api, apiVersion, request);
      const response = await client.answer(api, apiVersion, sent).catch((error: unknown) => {
        if (client.closed === undefined) throw error;
        return undefined;
      });
      client.close();
      const code = response === undefined ? undefined : errorIn(response);
      if (response !== undefined && code === NO_ERROR) return response;
      const error = code === undefined ? 'NETWORK_EXCEPTION' : errorCodeFromNumber(code);
      expect(isRetriable(error), `${api.name} gets ${error}`).toBe(true);
      await this.#world.run(50);
    }
    throw new Error(`${api.name} is never answered`);
  }

  async #find(place: Place): Promise<number> {
    const world = this.#world;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const nodeId = typeof place === 'number' ? this.#leaderOf(place) : await this.#coordinator(place);
      if (nodeId > 0 && world.isUp(nodeId)) return nodeId;
      await world.run(100);
    }
    throw new Error(`no broker is responsible for ${place}`);
  }

  #leaderOf(partition: number): number {
    return this.#world.leaderOf({ topicId: this.#world.topicId, partition });
  }

  async #coordinator(place: 'group' | 'transaction'): Promise<number> {
    const client = this.#world.kafka(BROKERS.find((id) => this.#world.isUp(id)) ?? 0);
    const request = place === 'group' ? { key: 'g', keyType: 0 } : { key: 'x', keyType: 1 };
    const { nodeId } = await client.ask(findCoordinator, 3, request);
    client.close();
    return nodeId;
  }
}

/** Returns the first error number in a response, at any depth. */
function errorIn(response: object): number {
  for (const [name, value] of Object.entries(response)) {
    if (name === 'errorCode' && value !== NO_ERROR) return Number(value);
    const inner = typeof value === 'object' && value !== null && !ArrayBuffer.isView(value) ? errorIn(value) : NO_ERROR;
    if (inner !== NO_ERROR) return inner;
  }
  return NO_ERROR;
}

test.each([
  ['with the requests of Kafka 4', true],
  ['with the requests of earlier clients', false],
])('pipeline: offsets and records have one outcome, whatever broker fails, %s', async (name, isNew) => {
  const world = new TransactionCoordinatorWorld(name);
  await world.openAll();
  // The records have timestamps of 1970.
  world.controller.setConfig('t', 'retention.ms', '-1');
  const pipeline = new Pipeline(world, isNew);
  await pipeline.start();
  const input = async (texts: readonly string[]): Promise<void> => {
    // The last step has killed a broker, which may have led the input.
    await world.run(500);
    const leader = world.leaderOf({ topicId: world.topicId, partition: INPUT });
    const result = await world.producer(leader).produce(world.topicId, texts, { partition: INPUT });
    expect(result.errorCode).toBe(NO_ERROR);
  };
  await input(['a', 'b']);
  await pipeline.transform('first', true);
  expect(await pipeline.committed()).toBe(2);
  await input(['c']);
  await pipeline.transform('second', false);
  expect(await pipeline.committed()).toBe(2);
  await pipeline.transform('third', true);
  expect(await pipeline.committed()).toBe(3);
  await world.run(5000);
  const both = (outcome: string): string[] => OUTPUTS.map(() => outcome);
  expect(await world.outcomes(OUTPUTS.map((partition) => ({ topicId: world.topicId, partition })))).toEqual(
    new Map([
      ['first a', both('commit')],
      ['first b', both('commit')],
      ['second c', both('abort')],
      ['third c', both('commit')],
    ]),
  );
});
