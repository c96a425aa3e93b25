import { expect, test } from 'vitest';
import { type Message, type RunOptions, string } from '../../../src/index.ts';
import { codeOf, take, valuesOf } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const TEXT = { key: string(), value: string() };

describeOnCluster('consumer', (cluster) => {
  test.each([{ partition: 1 }, {}])('new partitions of a known topic are found (%j)', async (assigned) => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a']);
    const client = cluster.client();
    const before = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    expect(await valuesOf(before, 1)).toEqual(['a']);
    await cluster.growTopic('t');
    await cluster.append(1, ['b']);
    const after = client.consumer({ assignments: [{ topic: 't', ...assigned, from: 'earliest' }], ...TEXT });
    const count = assigned.partition === undefined ? 2 : 1;
    expect(await valuesOf(after, count)).toContain('b');
    const offsets = client.admin().listOffsets([{ topic: 't', partition: 1, at: 'latest' }]);
    expect(await offsets).toMatchObject([{ offset: 1n }]);
  });

  test.each([
    ['earliest' as const, ['a', 'b', 'c', 'd']],
    [2n, ['c', 'd']],
    [{ timestamp: 1001 }, ['b', 'c', 'd']],
  ])('from %s: delivers %j', async (from, expected) => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b', 'c']);
    await cluster.append(0, ['d']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from }], ...TEXT });
    expect(await valuesOf(consumer, expected.length)).toEqual(expected);
    expect(consumer.position('t', 0)).toBe(4n);
  });

  test.each([['latest' as const], [{ timestamp: 5000 }]])('from %j: delivers only later records', async (from) => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['old']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from }], ...TEXT });
    await consumer.start();
    const next = valuesOf(consumer, 1);
    await expect.poll(() => consumer.position('t', 0), { interval: 5, timeout: 30_000 }).toBe(1n);
    await cluster.append(0, ['new']);
    expect(await next).toEqual(['new']);
  });

  test('a message contains its topic, partition and offset as bigint', async () => {
    await cluster.addTopic('t', 2);
    await cluster.append(1, ['a']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', partition: 1, from: 0n }], ...TEXT });
    expect(await take(consumer, 1)).toEqual([
      { topic: 't', partition: 1, offset: 0n, timestamp: 1000, key: null, value: 'a', headers: [] },
    ]);
    expect(consumer.assignments()).toEqual([{ topic: 't', partition: 1 }]);
  });

  test('batches contain messages of one partition and the high watermark', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b']);
    await cluster.append(0, ['c']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 1n }], ...TEXT });
    const sizes: unknown[] = [];
    const read = async (): Promise<void> => {
      for await (const { messages, highWatermark } of consumer.batches()) {
        sizes.push([messages.map(({ value }) => value), highWatermark]);
        if (sizes.length === 2) break;
      }
    };
    await read();
    expect(sizes).toEqual([
      [['b'], 3n],
      [['c'], 3n],
    ]);
  });

  test('a new loop continues where the last one ended, and close inside a loop ends it', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b', 'c', 'd']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    expect(await valuesOf(consumer, 2)).toEqual(['a', 'b']);
    const rest: (string | null)[] = [];
    const read = async (): Promise<void> => {
      for await (const { value } of consumer) {
        rest.push(value);
        await consumer.close();
      }
    };
    await read();
    expect(rest).toEqual(['c']);
  });

  test('a waiting loop ends when the consumer closes, and throws ABORTED when its signal aborts', async () => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const assignments = [{ topic: 't', from: 'latest' as const }];
    const closed = client.consumer({ assignments });
    const waiting = codeOf(valuesOf(closed, 1));
    await closed.endOffsets();
    await closed.close();
    expect(await waiting).toBe('no error');
    const controller = new AbortController();
    const aborted = client.consumer({ assignments, signal: controller.signal });
    const stopping = codeOf(valuesOf(aborted, 1));
    await aborted.endOffsets();
    controller.abort();
    expect(await stopping).toBe('ABORTED');
  });

  test('seek: delivery continues at the new offset', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b', 'c', 'd']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    expect(await valuesOf(consumer, 3)).toEqual(['a', 'b', 'c']);
    consumer.seek('t', 0, 1n);
    expect(await valuesOf(consumer, 1)).toEqual(['b']);
    consumer.seek('t', 0, 'earliest');
    expect(await valuesOf(consumer, 2)).toEqual(['a', 'b']);
  });

  test('pause: the partition delivers no records, even in the middle of a batch', async () => {
    await cluster.addTopic('t', 2);
    await cluster.append(0, ['0a', '0b']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    expect(await valuesOf(consumer, 1)).toEqual(['0a']);
    consumer.pause([{ topic: 't', partition: 0 }]);
    await cluster.append(1, ['1a']);
    expect(await valuesOf(consumer, 1)).toEqual(['1a']);
    consumer.resume();
    expect(await valuesOf(consumer, 1)).toEqual(['0b']);
  });

  test('endOffsets returns the end of the log, and lag the number of undelivered records', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b', 'c']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    expect(await consumer.endOffsets()).toEqual([{ topic: 't', partition: 0, offset: 3n }]);
    await take(consumer, 2);
    expect(consumer.lag()).toEqual([{ topic: 't', partition: 0, lag: 1n }]);
  });

  test('offset out of range: an error, or a reset if onOffsetOutOfRange is set', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', 'b']);
    const assignments = [{ topic: 't', from: 17n }];
    const client = cluster.client();
    const failing = client.consumer({ assignments });
    expect(await codeOf(valuesOf(failing, 1))).toBe('OFFSET_OUT_OF_RANGE');
    failing.seek('t', 0, 1n);
    expect((await take(failing, 1))[0]?.offset).toBe(1n);
    const resetting = client.consumer({ assignments, onOffsetOutOfRange: 'earliest', ...TEXT });
    expect(await valuesOf(resetting, 2)).toEqual(['a', 'b']);
  });

  test('record that the codec rejects: fail stops before it, skip omits it, raw delivers its bytes', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a', new Uint8Array([255]), 'c']);
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const client = cluster.client();
    const failing = client.consumer({ assignments, ...TEXT });
    expect(await valuesOf(failing, 1)).toEqual(['a']);
    expect(await codeOf(valuesOf(failing, 1))).toBe('BAD_RECORD');
    expect(failing.position('t', 0)).toBe(1n);
    failing.seek('t', 0, 2n);
    expect(await valuesOf(failing, 1)).toEqual(['c']);
    const skipping = client.consumer({ assignments, onBadRecord: 'skip', ...TEXT });
    expect(await valuesOf(skipping, 2)).toEqual(['a', 'c']);
    const raw = client.consumer({ assignments, onBadRecord: 'raw', ...TEXT });
    const [, bad] = await take(raw, 3);
    expect(bad).toMatchObject({ value: null, offset: 1n, bad: { value: new Uint8Array([255]) } });
  });

  test('invalid assignments are rejected', async () => {
    await cluster.addTopic('t', 2);
    const client = cluster.client();
    expect(() => client.consumer({ assignments: [] })).toThrow(/assignments must not be empty/);
    expect(() => client.consumer({ assignments: [{ topic: 't', from: -1n }] })).toThrow(/offset as bigint/);
    const unknown = client.consumer({ assignments: [{ topic: 'nope', from: 0n }], topicTimeoutMs: 200 });
    expect(await codeOf(valuesOf(unknown, 1))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    const beyond = client.consumer({ assignments: [{ topic: 't', partition: 2, from: 0n }] });
    await expect(beyond.start()).rejects.toThrow(/partitions 0 to 1/);
    const twice = client.consumer({
      assignments: [
        { topic: 't', from: 0n },
        { topic: 't', partition: 1, from: 0n },
      ],
    });
    await expect(twice.start()).rejects.toThrow(/assigned twice/);
  });

  test('run: a throwing handler ends the run with its error, and the next run starts at its record', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a0', 'a1', 'a2']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    const seen: (string | null)[] = [];
    const failing = consumer.run(({ value }) => {
      seen.push(value);
      if (value === 'a1') throw new Error('no tea left');
    });
    await expect(failing).rejects.toThrow('no tea left');
    expect(seen).toEqual(['a0', 'a1']);
    const stop = new AbortController();
    const again = consumer.run(
      ({ value }) => {
        seen.push(value);
        if (value === 'a2') stop.abort();
      },
      { signal: stop.signal },
    );
    await again;
    expect(seen).toEqual(['a0', 'a1', 'a1', 'a2']);
    expect(consumer.position('t', 0)).toBe(3n);
  });

  test('run: closing the consumer ends the run without an error, also within the handler', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a0', 'a1']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    const seen: (string | null)[] = [];
    const handle = async ({ value }: Message<string, string>): Promise<void> => {
      seen.push(value);
      await consumer.close();
    };
    await consumer.run(handle);
    expect(seen).toEqual(['a0']);
  });

  test('run: the signal of the consumer ends the run with ABORTED', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a0']);
    const stop = new AbortController();
    const assignments = [{ topic: 't', from: 'earliest' } as const];
    const consumer = cluster.client().consumer({ assignments, signal: stop.signal });
    expect(await codeOf(consumer.run(() => stop.abort()))).toBe('ABORTED');
  });

  test('run: only one loop or run at a time, and invalid options are rejected', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['a0']);
    const consumer = cluster.client().consumer({ assignments: [{ topic: 't', from: 'earliest' }], ...TEXT });
    const handle = (): void => undefined;
    for (const options of [
      { concurrency: 0 },
      { concurrency: 1.5 },
      { retries: -1 },
      { orderBy: 'value' },
      { delivery: 'never' },
      { delivery: 'at-most-once', retries: 1 },
      { delivery: 'at-most-once' },
    ]) {
      expect(await codeOf(consumer.run(handle, options as RunOptions))).toBe('INVALID_ARGUMENT');
    }
    const stop = new AbortController();
    const run = consumer.run(handle, { signal: stop.signal });
    expect(await codeOf(consumer.run(handle))).toBe('INVALID_ARGUMENT');
    stop.abort();
    await run;
  });
});
