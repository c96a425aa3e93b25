import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder } from '@moldau/records';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test, vi } from 'vitest';
import { type Message, MoldauError, string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster, holdTurn } from '../../support/fake-cluster.ts';
import { codeOf, take, valuesOf } from '../../support/outcomes.ts';

const TEXT = { key: string(), value: string() };

/** Appends one batch with these values. The timestamp of a record is 1000 plus its offset. */
function append(cluster: FakeCluster, partition: number, values: readonly (string | Uint8Array)[]): void {
  const log = cluster.partition('t', partition);
  const builder = new BatchBuilder();
  for (const [index, value] of values.entries()) {
    const bytes = typeof value === 'string' ? utf8Encode(value) : value;
    builder.append({ key: null, value: bytes, headers: [] }, 1000 + log.endOffset + index);
  }
  log.append(builder.finish(pureChecksum));
  cluster.pushAll();
}

function newCluster(seed: number, partitions = 1): FakeCluster {
  const cluster = new FakeCluster(seed);
  cluster.addTopic('t', partitions);
  return cluster;
}

describeBothWays('consumer', (way) => {
  test('a partition with a backlog is not slowed down by partitions without records', async () => {
    const cluster = newCluster(3, 60);
    // One batch fills the partition's share of the buffer, so each fetch leaves it without space for some time.
    const batches = 20;
    for (let count = 0; count < batches; count++) append(cluster, 7, [new Uint8Array(100 * 1024)]);
    const { client } = cluster.client();
    const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], prefetchBytes: 1 });
    await cluster.settle(take(consumer, 1));
    const startMs = cluster.scheduler.nowMs;
    expect(await cluster.settle(take(consumer, batches - 1))).toHaveLength(batches - 1);
    expect(cluster.scheduler.nowMs - startMs).toBeLessThan(batches * 20);
  });

  test('a loop that waits gets a new record before the end of the turn', async () => {
    const cluster = newCluster(3, 3);
    const { client, ports } = cluster.client();
    const values = valuesOf(client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT }), 1);
    await cluster.scheduler.run({ untilMs: 200 });
    holdTurn(ports);
    append(cluster, 2, ['a']);
    expect(await cluster.settle(values)).toEqual(['a']);
  });

  test('all partitions of a topic are read alternately, each in order', async () => {
    const cluster = newCluster(4, 3);
    for (let round = 0; round < 10; round++) for (const p of [0, 1, 2]) append(cluster, p, [`${p}-${round}`]);
    const consumer = cluster.client().client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    await cluster.settle(consumer.start());
    await cluster.scheduler.run({ untilMs: 1_000 });
    const values = await cluster.settle(valuesOf(consumer, 30));
    for (const p of [0, 1, 2]) {
      const own = values.filter((value) => value?.startsWith(`${p}-`));
      expect(own).toEqual(Array.from({ length: 10 }, (_, round) => `${p}-${round}`));
    }
    expect(new Set(values.slice(0, 3).map((value) => value?.[0])).size).toBe(3);
  });

  test('prefetch: its size is limited, and delivered records free space', async () => {
    const cluster = newCluster(11);
    const value = 'x'.repeat(10_000);
    for (let n = 0; n < 40; n++) append(cluster, 0, [value]);
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const consumer = cluster.client().client.consumer({ assignments, prefetchBytes: 65_536, ...TEXT });
    let pushed = 0;
    cluster.onPushRecords = (bytes) => {
      pushed += bytes.length;
      return bytes;
    };
    await cluster.settle(consumer.start());
    await cluster.scheduler.run({ untilMs: 1_000 });
    expect(pushed).toBeGreaterThan(50_000);
    expect(pushed).toBeLessThan(65_536 + 11_000);
    await cluster.settle(take(consumer, 40));
    // Only gRPC has credit. With the Kafka protocol, each fetch request contains the free space.
    if (way === 'gRPC') expect(cluster.grants.reduce((sum, bytes) => sum + bytes, 0)).toBeGreaterThan(300_000);
  });

  test('a change of the leader loses and repeats no record, with and without a broken stream', async () => {
    const cluster = newCluster(12);
    const consumer = cluster.client().client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    const values = valuesOf(consumer, 60);
    for (let n = 0; n < 60; n++) cluster.scheduler.after(n * 10, () => append(cluster, 0, [String(n)]));
    cluster.scheduler.after(155, () => cluster.move(cluster.partition('t', 0), 2));
    cluster.scheduler.after(305, () => {
      cluster.kill(2);
      cluster.move(cluster.partition('t', 0), 3);
    });
    expect(await cluster.settle(values)).toEqual(Array.from({ length: 60 }, (_, n) => String(n)));
  });

  test('truncated log: an error if delivered records are lost, otherwise delivery continues', async () => {
    const cluster = newCluster(13);
    append(cluster, 0, ['a', 'b']);
    append(cluster, 0, ['c', 'd']);
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const consumer = cluster.client().client.consumer({ assignments, ...TEXT });
    expect(await cluster.settle(valuesOf(consumer, 2))).toEqual(['a', 'b']);
    const log = cluster.partition('t', 0);
    log.batches.pop();
    log.endOffset = 2;
    cluster.move(log, 2);
    await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 2_000 });
    append(cluster, 0, ['C']);
    expect(await cluster.settle(valuesOf(consumer, 1))).toEqual(['C']);
    log.batches = log.batches.slice(0, 1);
    log.endOffset = 1;
    cluster.move(log, 3);
    expect(await cluster.settle(codeOf(valuesOf(consumer, 1)))).toBe('LOG_TRUNCATED');
  });

  test('truncated log: a later consumer notices by the epoch of a stored position', async () => {
    const cluster = newCluster(13);
    append(cluster, 0, ['a']);
    append(cluster, 0, ['b']);
    const { client } = cluster.client();
    const at = (start: object) =>
      client.consumer({ assignments: [{ topic: 't', partition: 0, from: 1n, ...start }], ...TEXT });
    const { leaderEpoch } = (await cluster.settle(at({}).batches().next())).value;
    const log = cluster.partition('t', 0);
    log.batches.pop();
    log.endOffset = 1;
    cluster.move(log, 2);
    append(cluster, 0, ['B', 'C']);
    cluster.diverging = ({ lastFetchedEpoch: epoch, offset }) =>
      epoch === log.leaderEpoch - 1 && offset > 1 ? { epoch, endOffset: 1 } : undefined;
    const resumed = at({ from: 2n, leaderEpoch });
    const failure = await cluster.settle(valuesOf(resumed, 1).catch((error) => error));
    expect(failure).toMatchObject({ code: 'LOG_TRUNCATED', divergentOffset: 1n });
    resumed.seek('t', 0, 2n, { leaderEpoch });
    expect(await cluster.settle(codeOf(valuesOf(resumed, 1)))).toBe('LOG_TRUNCATED');
    const until = [{ topic: 't', partition: 0, offset: 2n }];
    const atEnd = (epoch: number) =>
      client.consumer({ assignments: [{ topic: 't', partition: 0, from: 2n, leaderEpoch: epoch }], until });
    expect(await cluster.settle(codeOf(atEnd(leaderEpoch).batches().next()))).toBe('LOG_TRUNCATED');
    expect(
      await cluster.settle(
        atEnd(leaderEpoch + 1)
          .batches()
          .next(),
      ),
    ).toMatchObject({ done: true });
    resumed.seek('t', 0, 2n);
    expect(await cluster.settle(valuesOf(resumed, 1))).toEqual(['C']);
    expect(await cluster.settle(valuesOf(at({ leaderEpoch }), 1))).toEqual(['B']);
    const report = await cluster.settle(
      at({ from: 3n, leaderEpoch: leaderEpoch + 1 })
        .progress()
        .next(),
    );
    expect(report.value).toMatchObject({ nextOffset: 3n, leaderEpoch: leaderEpoch + 1 });
    for (const wrong of [
      { from: 'earliest' },
      { partition: undefined },
      { leaderEpoch: '1' },
      { leaderEpoch: 2 ** 31 },
    ])
      expect(() => at({ leaderEpoch, ...wrong })).toThrow('assignments[0].leaderEpoch');
  });

  test('a leader epoch that an old broker cannot check is reported', async () => {
    const cluster = newCluster(14);
    cluster.fetchVersionMax = 11;
    append(cluster, 0, ['a']);
    const { client, ports } = cluster.client();
    const warn = vi.spyOn(ports.logger, 'warn');
    const at = { topic: 't', partition: 0 };
    const consumer = client.consumer({
      assignments: [{ ...at, from: 1n, leaderEpoch: 0 }],
      until: [{ ...at, offset: 1n }],
    });
    expect(await cluster.settle(consumer.batches().next())).toMatchObject({ done: true });
    const reason = expect.stringMatching(way === 'Kafka' ? /Fetch version 11/ : /not confirmed/);
    expect(warn).toHaveBeenCalledWith('consumer.truncation_unchecked', expect.objectContaining({ reason }));
  });

  test('diverging log: an error, unless the leader only lacks such an old epoch', async () => {
    const cluster = newCluster(18);
    append(cluster, 0, ['a', 'b']);
    const { client } = cluster.client();
    for (const [epoch, outcome] of [
      [0, 'LOG_TRUNCATED'],
      [-1, 'no error'],
    ] as const) {
      const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
      await cluster.settle(valuesOf(consumer, cluster.partition('t', 0).endOffset));
      cluster.diverging = ({ lastFetchedEpoch }) =>
        lastFetchedEpoch < 0 ? undefined : { epoch, endOffset: cluster.partition('t', 0).endOffset };
      const next = codeOf(valuesOf(consumer, 1));
      cluster.move(cluster.partition('t', 0), 2 + (epoch + 1));
      await cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + 3_000 });
      append(cluster, 0, ['c']);
      expect(await cluster.settle(next)).toBe(outcome);
      cluster.diverging = () => undefined;
    }
  });

  test('corrupt batch: it is fetched again; if it stays corrupt, it is an error or skipped', async () => {
    const cluster = newCluster(15);
    append(cluster, 0, ['a']);
    append(cluster, 0, ['b']);
    const damage = (bytes: Uint8Array): Uint8Array => {
      bytes[bytes.length - 2] = (bytes[bytes.length - 2] ?? 0) ^ 1;
      return bytes;
    };
    let damaged = 2;
    cluster.onPushRecords = (bytes) => (damaged-- > 0 ? damage(bytes) : bytes);
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const { client } = cluster.client();
    expect(await cluster.settle(valuesOf(client.consumer({ assignments, ...TEXT }), 2))).toEqual(['a', 'b']);
    const first = cluster.partition('t', 0).batches[0];
    if (first !== undefined) damage(first.bytes);
    cluster.onPushRecords = (bytes) => bytes;
    expect(await cluster.settle(codeOf(valuesOf(client.consumer({ assignments }), 1)))).toBe('CORRUPT_MESSAGE');
    const skipping = client.consumer({ assignments, onBadRecord: 'skip', ...TEXT });
    expect(await cluster.settle(valuesOf(skipping, 1))).toEqual(['b']);
  });

  test('corrupt batch: the sound batches of the same response are not skipped with it', async () => {
    const cluster = newCluster(15);
    for (const value of 'abcdefghij') append(cluster, 0, [value]);
    for (const [index, { bytes }] of cluster.partition('t', 0).batches.entries())
      if (index % 3 === 1) bytes.fill(0, -2);
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const consumer = cluster.client().client.consumer({ assignments, onBadRecord: 'skip', until: 'end', ...TEXT });
    expect((await cluster.settle(valuesOf(consumer, Infinity))).join('')).toBe('acdfgij');
  });
});

describeBothWays('consumer under faults', () => {
  test.each(
    sampled(
      Array.from({ length: 30 }, (_, seed) => seed),
      10,
    ),
  )('seed %i: each record once, in order', async (seed) => {
    const cluster = newCluster(1000 + seed, 2);
    const { random } = cluster;
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const consumer = cluster.client().client.consumer({ assignments, prefetchBytes: 65_536 * 2, ...TEXT });
    const counts = [0, 0];
    for (let n = 0; n < 200; n++) {
      const partition = n % 2;
      cluster.scheduler.after(random.between(0, 2_000), () => {
        const values = Array.from({ length: 1 + Math.floor(random.between(0, 4)) }, () => {
          const value = String(counts[partition] ?? 0).padEnd(2_000, '.');
          counts[partition] = (counts[partition] ?? 0) + 1;
          return value;
        });
        append(cluster, partition, values);
      });
    }
    for (let fault = 0; fault < 25; fault++) {
      cluster.scheduler.after(random.between(0, 2_000), () => {
        const id = 1 + Math.floor(random.between(0, 3));
        if (random.chance(0.5)) cluster.breakStreams(id);
        else cluster.move(cluster.partition('t', fault % 2), id);
      });
    }
    cluster.onPushRecords = (bytes) => {
      if (random.chance(0.05)) bytes[70] = (bytes[70] ?? 0) ^ 4;
      return bytes;
    };
    cluster.scheduler.after(2_000, () => {
      cluster.onPushRecords = (bytes) => bytes;
    });
    const read: Message<string, string>[] = [];
    const reading = (async () => {
      for await (const message of consumer) read.push(message);
    })();
    // Batches are damaged at random. Rarely, the same batch is damaged three times in a row, and the consumer correctly
    // fails.
    const failure = reading.then(
      () => 'closed',
      (error: unknown) => (error instanceof MoldauError ? error.code : String(error)),
    );
    await cluster.scheduler.run({ untilMs: 6_000 });
    await consumer.close();
    expect(['closed', 'CORRUPT_MESSAGE']).toContain(await cluster.settle(failure));
    for (const partition of [0, 1]) {
      const own = read.filter((message) => message.partition === partition);
      expect(own.map(({ offset }) => Number(offset))).toEqual([...own.keys()]);
      expect(own.map(({ value }) => Number.parseInt(value ?? '', 10))).toEqual([...own.keys()]);
      if ((await failure) === 'closed') expect(own.length).toBe(counts[partition]);
    }
  });
});
