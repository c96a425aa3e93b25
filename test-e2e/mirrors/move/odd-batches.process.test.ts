import path from 'node:path';
import { KafkaPeer, LoneKafka } from '@moldau/bench';
import { type Client, createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { decodeResponse, produce } from '@moldau/kafka-protocol';
import { expect, onTestFinished, test } from 'vitest';
import { batchOf, CORPUS, responseOf } from '../../../packages/cluster/broker/test/support/batch-corpus.ts';
import { CommandProcess } from '../../support/command.ts';
import { STEP_TIMEOUT_MS } from '../../support/installed.ts';
import { TestCluster } from '../../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../../support/until.ts';
import { KAFKA_3_VERSION } from './move-world.ts';

const TOPIC = 'odd';
/** A batch has three records, 1 ms apart. */
const BASE_TIMESTAMPS = [1_700_000_000_000_000_001n, -(2n ** 63n), 2n ** 63n - 3n];

test('move from Kafka: every odd batch that Kafka 3 accepts is copied', { timeout: 2 * STEP_TIMEOUT_MS }, async () => {
  const cluster = await TestCluster.start();
  onTestFinished(() => cluster.close());
  const signal = AbortSignal.timeout(STEP_TIMEOUT_MS);
  const node = await LoneKafka.start(path.join(cluster.data, 'kafka'), signal, 'test', { version: KAFKA_3_VERSION });
  onTestFinished(() => node.close());
  const source = `kafka://${node.address}`;
  const logger = pinoLogger({ level: 'silent' });
  await using kafka = createClient({ bootstrap: [source], logger });
  await kafka.admin().createTopics([{ name: TOPIC, partitions: 1 }], { timeoutMs: START_TIMEOUT_MS });
  await using producer = kafka.producer();
  // The client waits until the partition has its leader.
  await producer.send(TOPIC, { value: null });
  const peer = await KafkaPeer.open(node.address);
  onTestFinished(() => peer.close());
  const send = async (records: Uint8Array): Promise<string> => {
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
    return responseOf(
      decodeResponse(produce, 9, await peer.ask(produce, 9, { acks: -1, timeoutMs: 30_000, topicData })),
    );
  };
  for (const { batch } of CORPUS) await send(batch(Date.now()));
  expect(await cluster.run(['mirror', 'create', 'move', '--source', source, '--topics', TOPIC])).toMatchObject({
    code: 0,
  });

  // Each copier must recognize the last batch of the one before it.
  for (const base of BASE_TIMESTAMPS) {
    expect(await send(batchOf(undefined, { header: (view) => view.setBigInt64(27, base) }, 0))).toBe('accepted');
    const copier = new CommandProcess(['-b', cluster.local.bootstrap.join(), 'mirror', 'run', 'move']);
    onTestFinished(() => copier.kill());
    const end = await endOf(kafka);
    await until(`the copy ends at ${end}`, async () => (await endOf(cluster.client)) === end, { pollMs: 250 });
    await copier.kill();
  }
  await cluster.local.kill('broker-1');
  cluster.local.start('broker-1');
  await cluster.local.untilReady();
  await using moldau = createClient({ bootstrap: cluster.local.bootstrap, logger });
  const records = await recordsOf(moldau);
  expect(records).toEqual(await recordsOf(kafka));
  expect(records.at(-1)).toMatchObject({ timestamp: 2 ** 63 });
  expect(await cluster.run(['consume', TOPIC, '-O', '-9', '--until-end', '-o', 'jsonl'])).toMatchObject({ code: 0 });
});

async function endOf(client: Client): Promise<bigint | undefined> {
  await using consumer = client.consumer({ assignments: [{ topic: TOPIC, from: 'latest' }] });
  return (await consumer.endOffsets())[0]?.offset;
}

/** Kafka also accepts some batches whose records are malformed. */
async function recordsOf(client: Client): Promise<object[]> {
  await using consumer = client.consumer({
    assignments: [{ topic: TOPIC, from: 'earliest' }],
    until: 'end',
    onBadRecord: 'skip',
  });
  const records: object[] = [];
  for await (const { offset, timestamp, value } of consumer)
    records.push({ offset, timestamp, value: value && [...value] });
  return records;
}
