import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { KafkaPeer, LoneKafka } from '@moldau/bench';
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { decodeResponse, produce } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';
import { expect, onTestFinished, test } from 'vitest';
import { CORPUS, CORPUS_TOPICS, responseOf } from '../../packages/cluster/broker/test/support/batch-corpus.ts';
import { STEP_TIMEOUT_MS } from '../support/installed.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';

test('batch corpus: Apache Kafka gives the responses that the table says', {
  timeout: STEP_TIMEOUT_MS + START_TIMEOUT_MS,
}, async (context) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-batches-'));
  onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 20 }));
  const kafka = await LoneKafka.start(directory, AbortSignal.timeout(STEP_TIMEOUT_MS)).catch((error: unknown) => {
    if (error instanceof DevError && error.message.startsWith('not installed')) return context.skip(error.message);
    throw error;
  });
  onTestFinished(() => kafka.close());
  await using client = createClient({
    bootstrap: [`kafka://${kafka.address}`],
    logger: pinoLogger({ level: 'silent' }),
  });
  await client.admin().listTopics({ timeoutMs: 120_000 });
  await using producer = client.producer();
  for (const [name, configs] of Object.entries(CORPUS_TOPICS)) {
    await client.admin().createTopics([{ name, partitions: 1, replicationFactor: 1, configs }]);
    // The client waits until the partition has its leader.
    await producer.send(name, { key: new Uint8Array(1), value: null });
  }
  const peer = await KafkaPeer.open(kafka.address);
  onTestFinished(() => peer.close());
  const differences: string[] = [];
  for (const { name, topic, batch, kafka: expected } of CORPUS) {
    const topicData = [{ name: topic, partitionData: [{ index: 0, records: batch(Date.now()) }] }];
    const frame = await peer.ask(produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    const response = responseOf(decodeResponse(produce, 9, frame));
    if (response !== expected) differences.push(`${name}: ${response}, not ${expected}`);
  }
  expect(differences).toEqual([]);
});
