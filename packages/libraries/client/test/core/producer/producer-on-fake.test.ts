import { type ErrorCode, utf8Decode } from '@moldau/base';
import { parseBatchHeader } from '@moldau/records';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { type Client, MoldauError, type RecordMetadata, string } from '../../../src/index.ts';
import { addressOf, describeBothWays, FakeCluster, type Fate, holdTurn } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';

const TEXT = { key: string(), value: string() };

function valuesOf(cluster: FakeCluster, topic: string, partition: number): string[] {
  return cluster
    .partition(topic, partition)
    .records()
    .map(({ value }) => utf8Decode(value ?? new Uint8Array(0)));
}

describeBothWays('producer', () => {
  test('records of one turn are sent as one batch, with sequence numbers from 0', async () => {
    const cluster = new FakeCluster(2);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer(TEXT);
    await cluster.settle(Promise.all(Array.from({ length: 50 }, (_, n) => producer.send('t', { value: String(n) }))));
    expect(cluster.requests.length).toBe(1);
    const header = parseBatchHeader(cluster.requests[0]?.records ?? new Uint8Array(0));
    expect(header).toMatchObject({ recordCount: 50, baseSequence: 0, producerId: 1000, producerEpoch: 0 });
  });

  test('an idle producer sends before the end of the turn, a busy one gathers its records until then', async () => {
    const cluster = new FakeCluster(2);
    cluster.addTopic('t', 1);
    const { client, ports } = cluster.client();
    const producer = client.producer(TEXT);
    await cluster.settle(producer.send('t', { value: 'first' }));
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 100 });
    const endTurn = holdTurn(ports);
    const sent = [producer.send('t', { value: 'idle' })];
    await Promise.resolve();
    sent.push(producer.send('t', { value: 'busy' }));
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 100 });
    expect(valuesOf(cluster, 't', 0)).toEqual(['first', 'idle']);
    endTurn();
    await cluster.settle(Promise.all(sent));
    expect(valuesOf(cluster, 't', 0)).toEqual(['first', 'idle', 'busy']);
  });

  test('linger combines the records of several turns, and flush sends them at once', async () => {
    const cluster = new FakeCluster(3);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, lingerMs: 10_000 });
    const sent = [producer.send('t', { value: 'a' })];
    await cluster.scheduler.run({ untilMs: 500 });
    sent.push(producer.send('t', { value: 'b' }));
    await cluster.scheduler.run({ untilMs: 1_000 });
    expect(cluster.requests.length).toBe(0);
    await cluster.settle(producer.flush());
    await cluster.settle(Promise.all(sent));
    expect(cluster.requests.length).toBe(1);
    expect(cluster.scheduler.nowMs).toBeLessThan(2_000);
  });

  test('a batch is closed before it exceeds its maximum size', async () => {
    const cluster = new FakeCluster(4);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ batchBytesMax: 2048 });
    const value = new Uint8Array(900);
    await cluster.settle(Promise.all(Array.from({ length: 7 }, () => producer.send('t', { value }))));
    for (const { records } of cluster.requests) expect(records.length).toBeLessThanOrEqual(2048);
    expect(cluster.partition('t', 0).endOffset).toBe(7);
  });

  test('records without a key fill one batch after the other, in any partition', async () => {
    const cluster = new FakeCluster(25);
    cluster.addTopic('t', 3);
    const producer = cluster.client().client.producer({ batchBytesMax: 4096 });
    const value = new Uint8Array(900);
    await cluster.settle(Promise.all(Array.from({ length: 14 }, () => producer.send('t', { value }))));
    const counts = cluster.requests.map(({ records }) => parseBatchHeader(records).recordCount);
    expect(counts.sort()).toEqual([2, 4, 4, 4]);
  });

  test('a record for an unknown topic fails within topicTimeoutMs', async () => {
    const cluster = new FakeCluster(5);
    const producer = cluster.client().client.producer({ ...TEXT, topicTimeoutMs: 500 });
    const code = codeOf(producer.send('nope', { value: 'x' }));
    expect(await cluster.settle(code)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(cluster.scheduler.nowMs).toBeLessThan(1_000);
    expect(producer.bufferedBytes).toBe(0);
  });

  test('every operation reports an unknown topic within a second', async () => {
    for (const ask of [
      (client: Client) => client.producer(TEXT).send('nope', { value: 'x' }),
      (client: Client) => client.consumer({ assignments: [{ topic: 'nope', from: 'earliest' }] }).start(),
      (client: Client) => client.admin().listOffsets([{ topic: 'nope', partition: 0, at: 'latest' }]),
    ]) {
      const cluster = new FakeCluster(60);
      expect(await cluster.settle(codeOf(ask(cluster.client().client)))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
      expect(cluster.scheduler.nowMs).toBeGreaterThan(400);
      expect(cluster.scheduler.nowMs).toBeLessThan(1_000);
    }
  });

  test('a new topic is found even if two of three brokers do not have its metadata', async () => {
    for (let seed = 0; seed < 20; seed++) {
      const cluster = new FakeCluster(`lag-${seed}`);
      cluster.addTopic('old', 1);
      cluster.cutOff(1);
      cluster.cutOff(2);
      cluster.addTopic('new', 1);
      cluster.partition('new', 0).leaderId = 3;
      const sent = cluster.client().client.producer(TEXT).send('new', { value: 'x' });
      expect(await cluster.settle(sent)).toMatchObject({ offset: 0n });
    }
  });

  test('changes of the leader, with and without a hint, lose no record and keep the order', async () => {
    const cluster = new FakeCluster(8);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, batchBytesMax: 1024 });
    const sent: Promise<RecordMetadata>[] = [];
    for (let n = 0; n < 200; n++) {
      cluster.scheduler.after(n * 5, () => void sent.push(producer.send('t', { value: String(n) })));
      if (n % 20 === 10)
        cluster.scheduler.after(n * 5, () => cluster.move(cluster.partition('t', 0), 1 + ((n / 10) % 3)));
    }
    await cluster.scheduler.run({ untilMs: 1_001 });
    await cluster.settle(Promise.all(sent));
    expect(valuesOf(cluster, 't', 0)).toEqual(Array.from({ length: 200 }, (_, n) => String(n)));
  });

  test('a record is sent to the next leader if the old one does not answer', async () => {
    const cluster = new FakeCluster(9);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer(TEXT);
    await cluster.settle(producer.send('t', { value: 'a' }));
    cluster.fate = () => ({ kind: 'mute' });
    const sent = producer.send('t', { value: 'b' });
    cluster.scheduler.after(100, () => {
      cluster.fate = () => ({ kind: 'keep' });
      cluster.move(cluster.partition('t', 0), 2);
    });
    expect(await cluster.settle(sent)).toMatchObject({ offset: 1n });
    expect(cluster.scheduler.nowMs).toBeLessThan(3_000);
    expect(valuesOf(cluster, 't', 0)).toEqual(['a', 'b']);
  });

  test('an unacknowledged record fails with OUTCOME_UNKNOWN, and one that was always rejected with TIMED_OUT', async () => {
    const cluster = new FakeCluster(10);
    cluster.addTopic('t', 2);
    cluster.fate = ({ partition }) =>
      partition === 0
        ? { kind: 'keepAndSay', code: 'REQUEST_TIMED_OUT' }
        : { kind: 'refuse', code: 'NOT_ENOUGH_REPLICAS' };
    const { client } = cluster.client();
    // A broker would recognise the repeated batch and acknowledge it. The test deletes its producer state, so that the
    // outcome stays unknown.
    const producer = client.producer({ ...TEXT, deliveryTimeoutMs: 2_000 });
    const partition = cluster.partition('t', 0);
    const forget = (): void => {
      cluster.scheduler.after(0, () => partition.producers.clear());
    };
    cluster.fate = ({ partition: which }) => {
      if (which === 1) return { kind: 'refuse', code: 'NOT_ENOUGH_REPLICAS' };
      forget();
      return { kind: 'mute' };
    };
    const codes = [0, 1].map((which) => codeOf(producer.send('t', { value: 'x', partition: which })));
    expect(await cluster.settle(Promise.all(codes))).toEqual(['OUTCOME_UNKNOWN', 'TIMED_OUT']);
    // The next batch has a higher epoch and starts at sequence number 0.
    cluster.fate = () => ({ kind: 'keep' });
    await cluster.settle(producer.send('t', { value: 'y', partition: 1 }));
    const header = parseBatchHeader(cluster.requests.at(-1)?.records ?? new Uint8Array(0));
    expect(header).toMatchObject({ producerEpoch: 1, baseSequence: 0 });
  });

  test('a final error fails only its batch, and the next one is sent with a new epoch', async () => {
    const cluster = new FakeCluster(11);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, batchBytesMax: 1024 });
    await cluster.settle(producer.send('t', { value: 'first' }));
    cluster.fate = ({ records }) =>
      records.length > 1000 ? { kind: 'refuse', code: 'MESSAGE_TOO_LARGE' } : { kind: 'keep' };
    const large = codeOf(producer.send('t', { value: 'x'.repeat(5000) }));
    const small = producer.send('t', { value: 'second' });
    expect(await cluster.settle(large)).toBe('MESSAGE_TOO_LARGE');
    expect(await cluster.settle(small)).toMatchObject({ offset: 1n });
    expect(valuesOf(cluster, 't', 0)).toEqual(['first', 'second']);
  });

  test('after a broker lost its producer state, records that were not appended are sent with a new epoch', async () => {
    const cluster = new FakeCluster(12);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer(TEXT);
    await cluster.settle(producer.send('t', { value: 'a' }));
    cluster.partition('t', 0).producers.clear();
    expect(await cluster.settle(producer.send('t', { value: 'b' }))).toMatchObject({ offset: 1n });
    expect(valuesOf(cluster, 't', 0)).toEqual(['a', 'b']);
  });

  test('the producer gets a new id if the broker has a higher epoch for the old one', async () => {
    const cluster = new FakeCluster(13);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer(TEXT);
    await cluster.settle(producer.send('t', { value: 'a' }));
    cluster.partition('t', 0).producers.set(1000, { epoch: 7, batches: [] });
    await cluster.settle(producer.send('t', { value: 'b' }));
    expect(cluster.partition('t', 0).producers.has(1001)).toBe(true);
    expect(valuesOf(cluster, 't', 0)).toEqual(['a', 'b']);
  });

  test('the producer gets a new id when it needs an epoch after 32767', async () => {
    const cluster = new FakeCluster(13);
    cluster.addTopic('t', 1);
    cluster.producerEpoch = 32_766;
    const producer = cluster.client().client.producer(TEXT);
    const writers: string[] = [];
    for (const value of ['a', 'b', 'c']) {
      await cluster.settle(producer.send('t', { value }));
      const { producerId, producerEpoch } = parseBatchHeader(cluster.requests.at(-1)?.records ?? new Uint8Array(0));
      writers.push(`${producerId}:${producerEpoch}`);
      cluster.partition('t', 0).producers.clear();
      cluster.producerEpoch = 0;
    }
    expect(writers).toEqual(['1000:32766', '1000:32767', '1001:0']);
    expect(valuesOf(cluster, 't', 0)).toEqual(['a', 'b', 'c']);
  });

  test.each([2 ** 32 + 1, Number.POSITIVE_INFINITY])('a request timeout of %d ms is sent as a long one', async (ms) => {
    const cluster = new FakeCluster(13);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, requestTimeoutMs: ms, deliveryTimeoutMs: ms });
    await cluster.settle(producer.send('t', { value: 'a' }));
    const timeoutMs = cluster.requests.at(-1)?.timeoutMs;
    expect(timeoutMs).toBeGreaterThan(2 ** 30);
    expect(timeoutMs).toBeLessThan(2 ** 31);
  });

  test('acks 0: resolves without a response, with an unknown offset', async () => {
    const cluster = new FakeCluster(15);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, acks: 0 });
    expect(await cluster.settle(producer.send('t', { value: 'a' }))).toMatchObject({ offset: -1n });
    await cluster.scheduler.run({ untilMs: 100 });
    expect(valuesOf(cluster, 't', 0)).toEqual(['a']);
    expect(cluster.requests[0]?.acks).toBe(0);
  });

  test('acks 1: records are in order without sequence numbers', async () => {
    const cluster = new FakeCluster(16);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ ...TEXT, acks: 1, batchBytesMax: 1024 });
    const sent = Array.from({ length: 30 }, (_, n) => producer.send('t', { value: `${n}`.padStart(300, '.') }));
    await cluster.settle(Promise.all(sent));
    expect(valuesOf(cluster, 't', 0).map((text) => Number(text.replaceAll('.', '')))).toEqual([...sent.keys()]);
    expect(parseBatchHeader(cluster.requests[0]?.records ?? new Uint8Array(0)).producerId).toBe(-1);
  });

  test('full buffer: waiting records fail after deliveryTimeoutMs, and later ones are written', async () => {
    const cluster = new FakeCluster(24);
    cluster.addTopic('t', 1);
    const limits = { bufferBytesMax: 1024, batchBytesMax: 1024, deliveryTimeoutMs: 1_000 };
    const producer = cluster.client().client.producer({ ...TEXT, ...limits });
    await cluster.settle(producer.send('t', { value: 'first' }));
    cluster.fate = () => ({ kind: 'refuse', code: 'NOT_ENOUGH_REPLICAS' });
    const value = 'x'.repeat(900);
    const codes = [0, 1, 2].map(() => codeOf(producer.send('t', { value })));
    expect(await cluster.settle(Promise.all(codes))).toEqual(['TIMED_OUT', 'TIMED_OUT', 'TIMED_OUT']);
    expect(cluster.scheduler.nowMs).toBeLessThan(2_500);
    cluster.fate = () => ({ kind: 'keep' });
    await cluster.settle(producer.send('t', { value: 'last' }));
    expect(valuesOf(cluster, 't', 0)).toEqual(['first', 'last']);
  });

  test('flush throws the failure of an enqueued record once', async () => {
    const cluster = new FakeCluster(18);
    cluster.addTopic('t', 1);
    cluster.fate = () => ({ kind: 'refuse', code: 'INVALID_RECORD' });
    const reports: unknown[] = [];
    const producer = cluster.client().client.producer({ ...TEXT, onDelivery: (report) => reports.push(report) });
    producer.enqueue('t', { value: 'a' });
    expect(await cluster.settle(codeOf(producer.flush()))).toBe('INVALID_RECORD');
    expect(await cluster.settle(codeOf(producer.flush()))).toBe('no error');
    expect(reports).toMatchObject([{ topic: 't', partition: 0, recordCount: 1, baseOffset: -1n }]);
  });

  test('close ends at its timeout without a broker, and reports the outcome of each record', async () => {
    const cluster = new FakeCluster(20);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer(TEXT);
    await cluster.settle(producer.send('t', { value: 'a' }));
    cluster.fate = () => ({ kind: 'mute' });
    const inFlight = codeOf(producer.send('t', { value: 'b' }));
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 50 });
    for (const id of [1, 2, 3]) cluster.kill(id);
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 50 });
    const unsent = codeOf(producer.send('t', { value: 'c' }));
    await cluster.settle(producer.close({ timeoutMs: 1_000 }));
    expect([await inFlight, await unsent]).toEqual(['OUTCOME_UNKNOWN', 'CLOSED']);
  });

  test('send rejects with ABORTED when its signal aborts', async () => {
    const cluster = new FakeCluster(21);
    cluster.addTopic('t', 1);
    cluster.fate = () => ({ kind: 'mute' });
    const controller = new AbortController();
    const producer = cluster.client().client.producer(TEXT);
    const code = codeOf(producer.send('t', { value: 'a' }, { signal: controller.signal }));
    cluster.scheduler.after(200, () => controller.abort());
    expect(await cluster.settle(code)).toBe('ABORTED');
  });

  test('one running broker of the bootstrap list is enough, and without any the error contains the addresses', async () => {
    const cluster = new FakeCluster(23);
    cluster.addTopic('t', 1);
    cluster.kill(1);
    cluster.move(cluster.partition('t', 0), 2);
    await cluster.settle(cluster.client().client.producer(TEXT).send('t', { value: 'a' }));
    cluster.kill(2);
    const lonely = cluster.client({ bootstrap: [addressOf(2)] }).client.producer({ ...TEXT });
    await expect(cluster.settle(lonely.send('t', { value: 'b' }))).rejects.toThrow(/none of broker-2:1 answered/);
  });
});

const FATES: readonly Fate[] = [
  { kind: 'break', appended: true },
  { kind: 'break', appended: false },
  { kind: 'mute' },
  ...(
    ['NOT_LEADER_OR_FOLLOWER', 'NOT_ENOUGH_REPLICAS', 'CORRUPT_MESSAGE', 'MESSAGE_TOO_LARGE'] satisfies ErrorCode[]
  ).map((code): Fate => ({ kind: 'refuse', code })),
  ...(['NOT_LEADER_OR_FOLLOWER', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'REQUEST_TIMED_OUT'] satisfies ErrorCode[]).map(
    (code): Fate => ({ kind: 'keepAndSay', code }),
  ),
];

describeBothWays('idempotent producer under faults', () => {
  test.each(
    sampled(
      Array.from({ length: 60 }, (_, seed) => seed),
      15,
    ),
  )('seed %i: records are written once and in order, and reported outcomes are true', async (seed) => {
    const cluster = new FakeCluster(`chaos-${seed}`);
    cluster.addTopic('t', 2);
    const { random } = cluster;
    let faults = true;
    cluster.fate = () =>
      faults && random.chance(0.15)
        ? (FATES[Math.floor(random.between(0, FATES.length))] ?? { kind: 'keep' })
        : { kind: 'keep' };
    const deliveryTimeoutMs = seed % 3 === 0 ? 400 : 60_000;
    const producer = cluster
      .client()
      .client.producer({ ...TEXT, batchBytesMax: 1024, deliveryTimeoutMs, requestTimeoutMs: 2_000 });
    const outcomes: { value: string; partition: number; code: string; offset: bigint }[] = [];
    const sent: Promise<void>[] = [];
    for (let n = 0; n < 300; n++) {
      const partition = n % 2;
      const value = `${n}`.padStart(4, '0').padEnd(100, '.');
      cluster.scheduler.after(random.between(0, 1) + Math.floor(n / 10) * 20, () => {
        const outcome = { value, partition, code: 'pending', offset: -1n };
        outcomes.push(outcome);
        const settled = producer.send('t', { value, partition }).then(
          ({ offset }) => {
            outcome.code = 'ok';
            outcome.offset = offset;
          },
          (error: unknown) => {
            outcome.code = error instanceof MoldauError ? error.code : String(error);
          },
        );
        sent.push(settled);
      });
    }
    for (let move = 0; move < 6; move++) {
      cluster.scheduler.after(random.between(0, 700), () => {
        const partition = cluster.partition('t', move % 2);
        cluster.move(partition, 1 + ((partition.leaderId + 1) % 3));
      });
    }
    cluster.scheduler.after(800, () => {
      faults = false;
    });
    await cluster.scheduler.run({ untilMs: 800 });
    await cluster.settle(Promise.all(sent));
    for (const partition of [0, 1]) {
      const log = valuesOf(cluster, 't', partition);
      expect(new Set(log).size).toBe(log.length);
      const order = new Map(
        outcomes.filter((each) => each.partition === partition).map(({ value }, index) => [value, index]),
      );
      const indexes = log.map((value) => order.get(value) ?? -1);
      expect(indexes).toEqual([...indexes].sort((left, right) => left - right));
      for (const { value, code, offset } of outcomes.filter((each) => each.partition === partition)) {
        if (code === 'ok') expect(log[Number(offset)]).toBe(value);
        else if (code !== 'OUTCOME_UNKNOWN') expect({ code, kept: log.includes(value) }).toEqual({ code, kept: false });
        expect(['ok', 'OUTCOME_UNKNOWN', 'TIMED_OUT', 'MESSAGE_TOO_LARGE']).toContain(code);
      }
    }
    if (deliveryTimeoutMs > 10_000) {
      expect(outcomes.filter(({ code }) => code === 'ok').length).toBeGreaterThan(200);
    }
    expect(producer.bufferedBytes).toBe(0);
  });
});
