import { type ByteStreams, concatBytes, NO_ERROR } from '@moldau/base';
import { ApiTable, apiVersions, decodeRequest, encodeResponse, openRequest, produce } from '@moldau/kafka-protocol';
import type { ProduceItem } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ClusterFacts } from '../../../src/core/kafka/calls/cluster-facts.ts';
import { kafkaPorts } from '../../../src/core/kafka/connection/kafka-ports.ts';
import { KafkaProduceStream } from '../../../src/core/kafka/kafka-produce-stream.ts';
import { FakeCluster } from '../../support/fake-cluster.ts';

const TABLE = new ApiTable([produce, apiVersions]);
const TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAABw';
const KIB = 1024;
const requestBytesMax = 1024 * KIB;

interface ProduceBroker {
  readonly stream: KafkaProduceStream;
  /** Partitions of each produce request, in the order of arrival. */
  readonly requests: number[][];
  /** Acknowledges the oldest request. */
  acknowledge(): Promise<void>;
}

/** Opens a stream to a broker that acknowledges requests only when the test wants it. */
async function openStream(): Promise<ProduceBroker> {
  const cluster = new FakeCluster(1);
  const requests: number[][] = [];
  const responses: Uint8Array[] = [];
  let receive = (_bytes: Uint8Array): void => undefined;
  const byteStreams: ByteStreams = {
    listen: () => Promise.reject(new Error('clients do not listen')),
    connect: (address, events) => {
      receive = events.onBytes;
      return {
        peer: address,
        write(parts) {
          const opened = openRequest(concatBytes(parts).slice(4), TABLE);
          if (opened.kind !== 'request') throw new Error(`an unserved request: ${JSON.stringify(opened.header)}`);
          const { api, header, body } = opened;
          if (api === apiVersions) {
            const response = { errorCode: NO_ERROR, apiKeys: TABLE.advertised };
            cluster.scheduler.after(0, () => receive(concatBytes(encodeResponse(apiVersions, header, response))));
            return true;
          }
          const { topicData } = decodeRequest(produce, header.apiVersion, body);
          requests.push(topicData.flatMap(({ partitionData }) => partitionData.map(({ index }) => index)));
          responses.push(concatBytes(encodeResponse(produce, header, { responses: [] })));
          return true;
        },
        ready: () => true,
        pause: () => undefined,
        resume: () => undefined,
        end: () => undefined,
        destroy: () => undefined,
      };
    },
  };
  const facts = new ClusterFacts();
  const topics = [{ errorCode: NO_ERROR, name: 't', topicId: TOPIC_ID, partitions: [] }];
  facts.learn({ brokers: [], clusterId: 'c', topics } as unknown as Parameters<ClusterFacts['learn']>[0]);
  const ports = kafkaPorts({ ...cluster.client().ports, byteStreams });
  const events = { onMessage: () => undefined, onReady: () => undefined, onClose: () => undefined };
  const stream = new KafkaProduceStream(ports, { address: 'a:1', clientId: 'test', facts }, events);
  await cluster.scheduler.run({ untilMs: 1 });
  const acknowledge = async (): Promise<void> => {
    receive(responses.shift() ?? new Uint8Array(0));
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 1 });
  };
  return { stream, requests, acknowledge };
}

function item(partition: number, bytes: number): ProduceItem {
  const records = new Uint8Array(bytes);
  const where = { topicId: TOPIC_ID, partition, leaderEpoch: 0 };
  return { ...where, correlation: partition, acks: -1, timeoutMs: 1_000, records, transactionalId: '' };
}

test('Kafka produce stream: large batches are divided among the free requests, small ones share one', async () => {
  const { stream, requests } = await openStream();
  stream.send({ requestBytesMax, items: [0, 1, 2].map((partition) => item(partition, 250 * KIB)) });
  expect(requests).toEqual([[0], [1], [2]]);
  requests.length = 0;
  stream.send({ requestBytesMax, items: [0, 1, 2, 3].map((partition) => item(partition, 10 * KIB)) });
  expect(requests).toEqual([[0, 1, 2, 3]]);
});

test('Kafka produce stream: requests stay large while the broker responds slowly', async () => {
  const { stream, requests, acknowledge } = await openStream();
  for (let partition = 0; partition < 5; partition++) stream.send({ requestBytesMax, items: [item(partition, KIB)] });
  expect(stream.ready()).toBe(false);
  requests.length = 0;
  await acknowledge();
  expect(stream.ready()).toBe(true);
  stream.send({ requestBytesMax, items: [0, 1, 2, 3].map((partition) => item(partition, 250 * KIB)) });
  expect(requests).toEqual([[0, 1, 2, 3]]);
});

test('Kafka produce stream: batches of one partition keep their order in several requests', async () => {
  const { stream, requests } = await openStream();
  stream.send({ requestBytesMax, items: [item(0, KIB), item(0, 2 * KIB), item(1, KIB)] });
  expect(requests).toEqual([[0, 1], [0]]);
});
