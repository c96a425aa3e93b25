import { utf8Decode } from '@moldau/base';
import type { ProduceItem } from '@moldau/proto';
import { parseBatchHeader, readBatchRecords } from '@moldau/records';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { type DeliveryReport, MoldauError, string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster, type Fate } from '../../support/fake-cluster.ts';

const TEXT = { value: string() };
const KEEP: Fate = { kind: 'keep' };
const FAULTS: readonly Fate[] = [
  { kind: 'break', appended: true },
  { kind: 'break', appended: false },
  { kind: 'mute' },
  { kind: 'refuse', code: 'NOT_ENOUGH_REPLICAS' },
  { kind: 'refuse', code: 'MESSAGE_TOO_LARGE' },
  { kind: 'keepAndSay', code: 'REQUEST_TIMED_OUT' },
];

function textOf({ value }: { readonly value: Uint8Array | null }): string {
  return utf8Decode(value ?? new Uint8Array(0));
}

/** Rejects a batch with values that begin with `bad`, and names some of them. */
function rejection({ records }: ProduceItem, namedMax = Infinity): Fate | undefined {
  const values = readBatchRecords(records, parseBatchHeader(records)).map(textOf);
  const bad = values.flatMap((message, index) => (message.startsWith('bad') ? [{ index, message }] : []));
  return bad.length === 0
    ? undefined
    : { kind: 'refuse', code: 'INVALID_RECORD', recordErrors: bad.slice(0, namedMax) };
}

function validating(seed: string): FakeCluster {
  const cluster = new FakeCluster(seed);
  cluster.addTopic('t', 1);
  cluster.fate = (item) => rejection(item) ?? KEEP;
  return cluster;
}

function outcomeOf(sent: Promise<{ readonly offset: bigint }>): Promise<bigint | MoldauError> {
  return sent.then(
    ({ offset }) => offset,
    (error: unknown) => {
      if (error instanceof MoldauError) return error;
      throw error;
    },
  );
}

describeBothWays('rejected records', () => {
  test.each([true, false])(
    'fail with their own reasons, and the rest is delivered (idempotent: %s)',
    async (idempotent) => {
      const cluster = validating('own');
      const reports: DeliveryReport[] = [];
      const producer = cluster
        .client()
        .client.producer({ ...TEXT, idempotent, onDelivery: (each) => reports.push(each) });
      const sent = ['a', 'bad 1', 'b', 'bad 2', 'c'].map((value) => outcomeOf(producer.send('t', { value })));
      const error = { code: 'INVALID_RECORD', topic: 't', partition: 0, retriable: false };
      expect(await cluster.settle(Promise.all(sent))).toMatchObject([
        0n,
        { ...error, message: 'bad 1' },
        1n,
        { ...error, message: 'bad 2' },
        2n,
      ]);
      expect(reports.map(({ recordCount, error }) => [recordCount, error?.code])).toEqual([
        [2, 'INVALID_RECORD'],
        [3, undefined],
      ]);
    },
  );

  test('flush waits for the rest of the batch, and throws the rejection of an enqueued record', async () => {
    const cluster = validating('flush');
    const producer = cluster.client().client.producer(TEXT);
    for (const value of ['a', 'bad', 'b']) producer.enqueue('t', { value });
    await expect(cluster.settle(producer.flush())).rejects.toMatchObject({ code: 'INVALID_RECORD' });
    expect(cluster.partition('t', 0).records().map(textOf)).toEqual(['a', 'b']);
  });

  test('indexes outside the batch reject all of it', async () => {
    const cluster = validating('outside');
    const recordErrors = [-1, 2].map((index) => ({ index, message: 'no such record' }));
    cluster.fate = () => ({ kind: 'refuse', code: 'INVALID_RECORD', recordErrors });
    const producer = cluster.client().client.producer(TEXT);
    const sent = ['a', 'b'].map((value) => outcomeOf(producer.send('t', { value })));
    expect(await cluster.settle(Promise.all(sent))).toMatchObject([
      { code: 'INVALID_RECORD' },
      { code: 'INVALID_RECORD' },
    ]);
    expect(cluster.requests).toHaveLength(1);
  });

  test('a batch that an earlier attempt has appended is not sent in parts', async () => {
    const cluster = validating('appended');
    cluster.fate = (item) =>
      cluster.requests.length === 1 ? { kind: 'break', appended: true } : (rejection(item) ?? KEEP);
    const producer = cluster.client().client.producer(TEXT);
    const sent = ['a', 'bad'].map((value) => outcomeOf(producer.send('t', { value })));
    expect(await cluster.settle(Promise.all(sent))).toMatchObject([
      { code: 'OUTCOME_UNKNOWN' },
      { code: 'OUTCOME_UNKNOWN' },
    ]);
    expect(cluster.partition('t', 0).records().map(textOf)).toEqual(['a', 'bad']);
  });

  test('a bad record in each batch causes no backoff', async () => {
    const cluster = validating('backoff');
    const producer = cluster.client().client.producer({ ...TEXT, batchBytesMax: 1024 });
    const values = Array.from({ length: 500 }, (_, n) => `${n % 5 === 0 ? 'bad' : 'ok'} ${n}`.padEnd(100));
    await cluster.settle(Promise.all(values.map((value) => outcomeOf(producer.send('t', { value })))));
    expect(cluster.partition('t', 0).records().map(textOf)).toEqual(values.filter((value) => value.startsWith('ok')));
    // In virtual time. With a backoff for the batches behind each rejection, it takes over ten seconds.
    expect(cluster.scheduler.nowMs).toBeLessThan(3000);
  });

  test.each(
    sampled(
      Array.from({ length: 60 }, (_, seed) => seed),
      15,
    ),
  )('seed %i: good records are written once and in order, and each outcome is true', async (seed) => {
    const cluster = validating(`refused-${seed}`);
    const { random } = cluster;
    const partition = cluster.partition('t', 0);
    const hasFaults = seed % 2 === 1;
    const badShare = [0.02, 0.3, 0.9][seed % 3] ?? 0;
    cluster.fate = (item) => {
      const isFaulty = hasFaults && cluster.scheduler.nowMs < 800 && random.chance(0.15);
      const fault = isFaulty ? FAULTS[Math.floor(random.between(0, FAULTS.length))] : undefined;
      const rejected = rejection(item, seed % 4 === 0 ? 1 : Infinity);
      // A rejection can get lost too.
      if (rejected !== undefined && fault !== undefined) return { kind: 'break', appended: false };
      return rejected ?? fault ?? KEEP;
    };
    let reported = 0;
    const producer = cluster.client().client.producer({
      ...TEXT,
      batchBytesMax: 1024,
      bufferBytesMax: 8192,
      requestTimeoutMs: 2000,
      idempotent: hasFaults || seed % 10 !== 0,
      onDelivery: ({ recordCount }) => {
        reported += recordCount;
      },
    });
    const values: string[] = [];
    const sent: ReturnType<typeof outcomeOf>[] = [];
    for (let n = 0; n < 200; n++) {
      cluster.scheduler.after(Math.floor(n / 25) * 60 + random.between(0, 1), () => {
        const value = `${random.chance(badShare) ? 'bad' : 'ok'} ${n}`.padEnd(60, '.');
        values.push(value);
        sent.push(outcomeOf(producer.send('t', { value })));
      });
    }
    for (let move = 0; hasFaults && move < 3; move++)
      cluster.scheduler.after(random.between(0, 700), () => cluster.move(partition, 1 + (partition.leaderId % 3)));
    await cluster.scheduler.run({ untilMs: 800 });
    const outcomes = await cluster.settle(Promise.all(sent));
    const log = partition.records().map(textOf);
    expect(log).toEqual(values.filter((value) => value.startsWith('ok') && log.includes(value)));
    for (const [index, outcome] of outcomes.entries()) {
      const value = values[index] ?? '';
      if (typeof outcome === 'bigint') expect(log[Number(outcome)]).toBe(value);
      else if (outcome.code === 'INVALID_RECORD') expect([outcome.message, value.slice(0, 3)]).toEqual([value, 'bad']);
      else {
        expect(hasFaults, outcome.message).toBe(true);
        expect(outcome.code).toBe(
          outcome.code === 'MESSAGE_TOO_LARGE' && !log.includes(value) ? outcome.code : 'OUTCOME_UNKNOWN',
        );
      }
    }
    expect({ reported, bufferedBytes: producer.bufferedBytes }).toEqual({ reported: 200, bufferedBytes: 0 });
  });
});
