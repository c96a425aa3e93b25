import { expect } from 'vitest';
import { string } from '../../src/index.ts';
import { codeOf, take, valuesOf } from '../support/outcomes.ts';
import { sceneTests } from '../support/scene.ts';

const test = sceneTests(65);

// franz-go, TestOnDataLossCallbackReentrancy and TestAuditFlushNotStarvedByPromiseChain
test('sending: a flush ends although each report sends another record', async (scene) => {
  let reports = 0;
  const enqueue = (): boolean => producer.enqueue(scene.topic, { value: 'a', partition: 0 });
  const producer = scene.client.producer({
    value: string(),
    onDelivery: () => {
      if (++reports < 10) enqueue();
    },
  });
  enqueue();
  await producer.flush();
  expect(reports).toBeLessThan(10);
  await scene.until(() => reports === 10);
  expect(await scene.stored()).toHaveLength(10);
});

// franz-go, TestAuditFlushWokenByBlockedProduceCancel and TestProduceSyncUnlinger
test('sending: a flush does not linger while a record waits for room', async (scene) => {
  const producer = scene.client.producer({
    value: string(),
    lingerMs: 10_000,
    batchBytesMax: 1_024,
    bufferBytesMax: 1_024,
  });
  const startMs = scene.ports.clock.nowMs();
  const sent = [0, 1, 0].map((partition) => producer.send(scene.topic, { value: 'x'.repeat(600), partition }));
  await producer.flush();
  await Promise.all(sent);
  expect(scene.ports.clock.nowMs() - startMs).toBeLessThan(2_000);
});

// platformatic/kafka, producer.test.ts (invalid options)
test('sending: acks that the producer does not have are rejected', async (scene) => {
  const wrong: object[] = [{ acks: 2 }, { acks: '1' }, { acks: 'ALL' }];
  for (const options of wrong) expect(() => scene.client.producer(options)).toThrow('acks');
  // Transactions need 'all', for which other clients write -1.
  const foreign: object = { acks: -1, transactionalId: scene.topic };
  expect(() => scene.client.producer(foreign)).not.toThrow();
});

// platformatic/kafka, messages-stream.test.ts (repeated headers)
test('sending: repeated, empty and null headers keep their order in a compressed tombstone', async (scene) => {
  const headers = [new Uint8Array(300), null, new Uint8Array()].map((value) => ({ name: 'ü', value }));
  await scene.client.producer({ value: string(), compression: 'gzip' }).send(scene.topic, { value: null, headers });
  const [read] = await take(scene.reader(), 1);
  expect(read).toMatchObject({ key: null, value: null });
  expect(read?.headers.map(({ name, value }) => ({ name, value: value && Uint8Array.from(value) }))).toEqual(headers);
});

// franz-go, TestAuditTxnV2AbortAfterFailedProduces
test('sending: a transaction commits after one whose only record the broker has rejected', async (scene) => {
  const small = `${scene.topic}-small`;
  await scene.create(1, small, { 'max.message.bytes': '1024' });
  const producer = scene.client.producer({ value: string(), transactionalId: scene.topic });
  const send = (value: string) => codeOf(producer.transaction((transaction) => transaction.send(small, { value })));
  expect(await send('x'.repeat(2_000))).toBe('MESSAGE_TOO_LARGE');
  expect(await send('a')).toBe('no error');
  expect(await valuesOf(scene.reader({ assignments: [{ topic: small, from: 'earliest' }] }), 1)).toEqual(['a']);
});

// franz-go, TestTransactSessionEndNeverJoined
test('sending: a transaction with the offsets of a member that has not joined commits', async (scene) => {
  const consumer = scene.member({ autoCommit: false });
  const producer = scene.client.producer({ value: string(), transactionalId: scene.topic });
  expect(await codeOf(producer.transaction((transaction) => transaction.commitOffsets(consumer)))).toBe('no error');
});
