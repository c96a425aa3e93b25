import { errorNumber, present, pureChecksum, utf8Encode } from '@moldau/base';
import { encodeTransactionRecord, type ProducerIdentity, type Transaction } from '@moldau/coordinators';
import { addPartitionsToTxn, endTxn, initProducerId, produce } from '@moldau/kafka-protocol';
import { BatchBuilder } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { storeRecords } from '../../support/stored-records.ts';
import { TransactionCoordinatorWorld } from './transaction-coordinator-world.ts';

const TIMEOUT_MS = 5000;
const FENCED = errorNumber('PRODUCER_FENCED');

/** A cluster whose transactional id `x` has a stored state. */
class StoredWorld extends TransactionCoordinatorWorld {
  async store(changes: Partial<Transaction>): Promise<ProducerIdentity> {
    const value = { ...present(await this.state('x'), 'the state'), ...changes };
    const at = { topicId: this.stateTopicId, partition: this.partitionOf('x') };
    await storeRecords(this, at, [encodeTransactionRecord({ transactionalId: 'x', value })]);
    return { producerId: value.producerId, producerEpoch: value.producerEpoch };
  }

  /** Sends the first record of an epoch to partition 0 of `t`, which joins the transaction. Returns the error code. */
  async send(from: ProducerIdentity, text: string): Promise<number | undefined> {
    const builder = new BatchBuilder({ producer: { ...from, baseSequence: 0 }, transactional: true });
    builder.append({ key: null, value: utf8Encode(text), headers: [] }, 1000);
    const partitionData = [{ index: 0, records: builder.finish(pureChecksum) }];
    const topicData = [{ name: 't', topicId: this.topicId, partitionData }];
    const request = { acks: -1, timeoutMs: 5000, transactionalId: 'x', topicData };
    return (await this.kafka(1).ask(produce, 13, request)).responses[0]?.partitionResponses[0]?.errorCode;
  }

  async results(): Promise<Record<string, string[]>> {
    await this.run(1000);
    const { lastStableOffset, endOffset } = present(this.replica(1, this.topicId), 'the replica');
    expect(lastStableOffset).toBe(endOffset);
    return Object.fromEntries(await this.outcomes([{ topicId: this.topicId, partition: 0 }]));
  }
}

async function open(seed: string): Promise<StoredWorld> {
  const world = new StoredWorld(seed);
  await world.openAll();
  await world.initialize('x', undefined, TIMEOUT_MS);
  return world;
}

describe('last producer epoch', () => {
  test('every request with the epoch of the last fence is rejected', async () => {
    const world = await open('rejected');
    const last = await world.store({ producerEpoch: 32_766 });
    expect(await world.send(last, 'late')).toBe(0);
    await world.run(TIMEOUT_MS + 1000);
    const fence = { ...last, producerEpoch: 32_767 };
    expect(await world.state('x')).toMatchObject({ state: 'CompleteAbort', ...fence });
    const client = world.kafka(await world.coordinatorId('x'));
    const added = await client.ask(addPartitionsToTxn, 3, {
      v3AndBelowTransactionalId: 'x',
      v3AndBelowProducerId: fence.producerId,
      v3AndBelowProducerEpoch: fence.producerEpoch,
      v3AndBelowTopics: [{ name: 't', partitions: [0] }],
    });
    expect(added.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.errorCode).toBe(FENCED);
    const of = { transactionalId: 'x', ...fence };
    for (const version of [4, 5])
      expect((await client.ask(endTxn, version, { ...of, committed: false })).errorCode).toBe(FENCED);
    expect((await client.ask(initProducerId, 4, { ...of, transactionTimeoutMs: TIMEOUT_MS })).errorCode).toBe(FENCED);
    expect(await world.send(fence, 'fenced')).toBe(errorNumber('INVALID_PRODUCER_EPOCH'));
    expect(await world.results()).toEqual({ late: ['abort'] });
  });

  test.each(['its timeout', 'the next producer', 'an operator'])(
    'a stored open transaction with epoch 32767 is aborted by %s, and the id is served again',
    async (by) => {
      const world = await open(by);
      // A coordinator that does not reserve the epoch has let the producer write with it.
      const last = await world.store({ producerEpoch: 32_766 });
      expect(await world.send(last, 'open')).toBe(0);
      const stored = await world.store({ producerEpoch: 32_767 });
      expect((await world.state('x'))?.state).toBe('Ongoing');
      if (by === 'its timeout') await world.run(TIMEOUT_MS);
      if (by === 'an operator') expect(await world.settle((await world.coordinator('x')).abort('x'))).toBeUndefined();
      if (by !== 'the next producer') expect(await world.results()).toEqual({ open: ['abort'] });
      const next = await world.initialize('x');
      expect(next.producerId).not.toBe(stored.producerId);
      expect(await world.send(next, 'next')).toBe(0);
      await world.end('x', next, true);
      expect(await world.results()).toEqual({ open: ['abort'], next: ['commit'] });
    },
  );

  test('a producer whose epoch rises with each transaction goes on with a new producer id', async () => {
    const world = await open('raised');
    const first = await world.store({ producerEpoch: 32_765 });
    let producer = first;
    for (const text of ['a', 'b', 'c']) {
      expect(await world.send(producer, text)).toBe(0);
      producer = await world.end('x', producer, true);
      await world.run(500);
    }
    expect(producer.producerId).not.toBe(first.producerId);
    expect(producer.producerEpoch).toBe(1);
    expect(await world.results()).toEqual({ a: ['commit'], b: ['commit'], c: ['commit'] });
  });

  test('a producer that keeps its epoch gets a new producer id when it starts again', async () => {
    const world = await open('kept');
    const last = await world.store({ producerEpoch: 32_766 });
    expect(await world.send(last, 'last')).toBe(0);
    const client = world.kafka(await world.coordinatorId('x'));
    expect((await client.ask(endTxn, 4, { transactionalId: 'x', ...last, committed: true })).errorCode).toBe(0);
    const next = await world.initialize('x', last);
    expect(next.producerId).not.toBe(last.producerId);
    expect(next.producerEpoch).toBe(0);
    expect(await world.initialize('x', last)).toEqual(next);
    expect(await world.results()).toEqual({ last: ['commit'] });
  });
});
