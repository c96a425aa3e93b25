import { utf8Encode } from '@moldau/base';
import { expect, test } from 'vitest';
import { type ProducerRecord, string } from '../../../src/index.ts';
import { codeOf } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

/** Returns a record of a wrong type, as a JavaScript program can create it. */
function untyped(record: object): ProducerRecord<string, string> {
  return record as ProducerRecord<string, string>;
}

const BAD: readonly (readonly [string, object, string])[] = [
  ['a timestamp too large for a varint', { value: 'x', timestamp: Number.MAX_SAFE_INTEGER }, 'INVALID_ARGUMENT'],
  ['half a millisecond', { value: 'x', timestamp: 0.5 }, 'INVALID_ARGUMENT'],
  ['a partition below 0', { value: 'x', partition: -1 }, 'INVALID_ARGUMENT'],
  ['half a partition', { value: 'x', partition: 0.5 }, 'INVALID_ARGUMENT'],
  ['a number in a header', { value: 'x', headers: JSON.parse('{"n":5}') as unknown }, 'BAD_RECORD'],
  ['a header without a name', { value: 'x', headers: [{ value: null }] }, 'BAD_RECORD'],
  ['no value', {}, 'BAD_RECORD'],
];

describeOnCluster('unusual record', (cluster) => {
  test.each(BAD)('%s: only this record is rejected, and the others can be read', async (_, bad, code) => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const codec = { encode: (value: string) => (value === undefined ? value : utf8Encode(value)), decode: String };
    const producer = client.producer({ value: codec });
    // In the first round the topic is not known yet, so the records wait for its metadata. In the second round they are
    // put into a batch at once.
    for (const offset of [0n, 2n]) {
      const sent = [
        producer.send('t', { value: 'A', timestamp: 0 }),
        producer.send('t', untyped(bad) as ProducerRecord<never, string>),
        producer.send('t', { value: 'C', timestamp: 1 }),
      ];
      const settled = Promise.allSettled(sent);
      expect(await settled).toMatchObject([
        { status: 'fulfilled', value: { offset } },
        { status: 'rejected', reason: { name: 'MoldauError', code, retriable: false } },
        { status: 'fulfilled', value: { offset: offset + 1n } },
      ]);
    }
    expect(() => producer.enqueue('t', untyped(bad) as ProducerRecord<never, string>)).toThrow(
      expect.objectContaining({ code }),
    );
    expect(producer.bufferedBytes).toBe(0);
    const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], value: string() });
    const read: (string | null)[] = [];
    const reading = async (): Promise<void> => {
      for await (const { value } of consumer) if (read.push(value) === 4) break;
    };
    await reading();
    expect(read).toEqual(['A', 'C', 'A', 'C']);
  });

  test.each([['text'], [[1, 2, 3]], [{ a: 1 }], [7]])(
    'without a codec %j is rejected and not stored',
    async (value) => {
      await cluster.addTopic('t', 1);
      const producer = cluster.client().producer();
      const rejected = producer.send('t', { value: value as unknown as Uint8Array });
      await expect(rejected).rejects.toMatchObject({ code: 'BAD_RECORD', topic: 't' });
      await expect(rejected).rejects.toThrow(/must be bytes, not .*give the producer a codec/);
      expect(await codeOf(producer.send('t', { key: value as never, value: null }))).toBe('BAD_RECORD');
      await producer.flush();
      expect(await cluster.records('t', 0)).toEqual([]);
    },
  );

  test('the result of a codec is rejected if it is not bytes', async () => {
    await cluster.addTopic('t', 1);
    const codec = { encode: (value: string) => value as unknown as Uint8Array, decode: String };
    const producer = cluster.client().producer({ value: codec });
    expect(await codeOf(producer.send('t', { value: 'abc' }))).toBe('BAD_RECORD');
  });

  test('a damaged record that waits for its topic fails alone and frees its buffer space', async () => {
    await cluster.addTopic('t', 1);
    const producer = cluster.client().producer();
    const key = new Uint8Array(8);
    const headers = [{ name: 'h', value: new Uint8Array(1) }];
    // A transferred buffer has no bytes afterwards.
    structuredClone(key, { transfer: [key.buffer] });
    const spoilt = codeOf(producer.send('t', { key, value: null }));
    const good = producer.send('t', { value: new Uint8Array(3), headers });
    // A list of headers may be filled again for the next record.
    headers.push({ name: 'late', value: 5 as unknown as Uint8Array<ArrayBuffer> });
    expect(await spoilt).toBe('BAD_RECORD');
    expect(await good).toMatchObject({ offset: 0n });
    expect((await cluster.records('t', 0))[0]?.headers.length).toBe(1);
    expect(producer.bufferedBytes).toBe(0);
  });

  test.each([[undefined], [''], [null], [7]])('topic name %j is rejected without affecting others', async (name) => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const topic = name as unknown as string;
    const producer = client.producer({ value: string() });
    expect(await codeOf(producer.send(topic, { value: 'x' }))).toBe('INVALID_ARGUMENT');
    expect(() => producer.enqueue(topic, { value: 'x' })).toThrow(/topic/);
    expect(() => client.consumer({ assignments: [{ topic, from: 'earliest' }] })).toThrow(/topic/);
    const admin = client.admin();
    const asked = [
      admin.listOffsets([{ topic, partition: 0, at: 'latest' }]),
      admin.describeTopics([topic]),
      admin.createTopics([{ name: topic }]),
      admin.deleteTopics([topic]),
      admin.createPartitions([{ name: topic, partitions: 2 }]),
      admin.electLeaders([{ topic, partition: 0 }]),
    ];
    for (const each of asked) expect(await codeOf(each)).toBe('INVALID_ARGUMENT');
    expect(await producer.send('t', { value: 'x' })).toMatchObject({ offset: 0n });
  });

  test('a record without a timestamp and with 3,000 unnamed headers can be consumed and produced again', async () => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const headers = Array.from({ length: 3_000 }, () => ({ name: '', value: null }));
    const producer = client.producer();
    await producer.send('t', { value: new Uint8Array(1), timestamp: -1, headers });
    const messages = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }] })[Symbol.asyncIterator]();
    const { value: first } = await messages.next();
    expect(first).toMatchObject({ timestamp: -1, headers });
    await producer.send('t', first);
    const { value: second } = await messages.next();
    expect(second).toEqual({ ...first, offset: 1n });
  });
});
