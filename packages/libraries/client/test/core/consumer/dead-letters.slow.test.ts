import { utf8Decode, utf8Encode } from '@moldau/base';
import { deadLetterFacts } from '@moldau/records';
import { expect, onTestFinished, test, vi } from 'vitest';
import { json, type Message, string } from '../../../src/index.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const NUMBERS = { value: json<number>() };
const LETTERS = { deadLetterTopic: 'letters', retryBackoffMs: 1 };
let groups = 0;

describeOnCluster('dead letters of a run', (cluster) => {
  async function letters() {
    const [topic] = await cluster.client().admin().describeTopics(['letters']);
    const all = await Promise.all(
      topic?.partitions.map(({ partition }) => cluster.records('letters', partition)) ?? [],
    );
    const found = all.flat().map(({ value, headers }) => ({ value, ...deadLetterFacts(headers) }));
    return found.sort((left, right) => Number(left.offset) - Number(right.offset));
  }

  /** Returns a member of a new group, and a wait for its commit of all records. */
  async function member(values: readonly string[], autoCommit: boolean) {
    await cluster.addTopic('t', 1);
    await cluster.append(0, values);
    const group = `g${groups++}`;
    const client = cluster.client();
    const consumer = client.consumer({
      group,
      topics: ['t'],
      groupProtocol: 'consumer',
      autoCommit,
      autoCommitIntervalMs: 20,
      ...NUMBERS,
    });
    const stop = new AbortController();
    const committed = async () => (await consumer.committed([{ topic: 't', partition: 0 }]))[0]?.offset;
    const finish = async (ran: Promise<void>): Promise<void> => {
      await Promise.race([ran, expect.poll(committed, { timeout: 10_000, interval: 20 }).toBe(BigInt(values.length))]);
      stop.abort();
      await ran;
    };
    return { client, consumer, group, signal: stop.signal, finish };
  }

  test.each([
    ['at-least-once', 2, [1, 13, 13, 13, 2]],
    ['at-most-once', 0, [1, 13, 2]],
  ] as const)(
    '%s: failing and undecodable records become letters, and the run goes on',
    async (delivery, retries, calls) => {
      const { consumer, group, signal, finish } = await member(['1', '13', '{', '2'], true);
      const handled: (number | null)[] = [];
      const handle = ({ value }: Message<Uint8Array, number>): void => {
        handled.push(value);
        if (value === 13) throw new RangeError('unlucky');
      };
      await finish(consumer.run(handle, { ...LETTERS, delivery, retries, signal }));
      expect(handled).toEqual(calls);
      const origin = { topic: 't', partition: '0', group, timestamp: expect.stringMatching(/^100[12]$/) };
      expect(await letters()).toEqual([
        { ...origin, value: '13', offset: '1', 'delivery.count': `${retries + 1}`, message: 'RangeError: unlucky' },
        {
          ...origin,
          value: '{',
          offset: '2',
          'delivery.count': '1',
          message: expect.stringContaining('not valid JSON'),
        },
      ]);
    },
  );

  test('exactly-once: each record has its result or its letter, and only the culprit of a rejected send is blamed', async () => {
    const { client, consumer, signal, finish } = await member(['1', '13', '{', '99', '2', '13', '3'], false);
    await cluster.addTopic('out', 1);
    const producer = client.producer({ transactionalId: `id${groups}`, value: string() });
    const options = {
      ...LETTERS,
      delivery: 'exactly-once',
      producer,
      retries: 1,
      concurrency: 3,
      orderBy: 'key',
      signal,
    } as const;
    const ran = consumer.run(async ({ value }, transaction) => {
      // It is not awaited, so that the other handlers meet its failure.
      if (value === 99) {
        transaction.send('out', { value: '99', partition: -1 }).catch(() => undefined);
        return;
      }
      await transaction.send('out', { value: `${value}` });
      if (value === 13) throw new Error('unlucky');
    }, options);
    await finish(ran);
    await expect.poll(() => cluster.values('out', 0)).toEqual(['1', '2', '3']);
    await expect.poll(letters).toMatchObject([
      { value: '13', 'delivery.count': '2', message: 'Error: unlucky' },
      { value: '{', 'delivery.count': '1' },
      { value: '99', 'delivery.count': '2', message: expect.stringContaining('a partition must be') },
      { value: '13', 'delivery.count': '2' },
    ]);
  });

  test('exactly-once: the log names the record that has failed, and counts its attempts', async () => {
    const { client, consumer, signal, finish } = await member(['1', '13'], false);
    const warn = vi.spyOn(client.ports.logger, 'warn');
    onTestFinished(() => warn.mockRestore());
    const producer = client.producer({ transactionalId: `id${groups}` });
    const options = { ...LETTERS, delivery: 'exactly-once', producer, retries: 1, signal } as const;
    await finish(consumer.run(({ value }) => value === 13 && Promise.reject(new Error('unlucky')), options));
    const logged = warn.mock.calls.filter(([event]) => event === 'consumer.transaction_failed');
    expect(logged.map(([, fields]) => fields)).toMatchObject([
      { topic: 't', partition: 0, offset: 1, attempts: 1, waitMs: 1 },
      { topic: 't', partition: 0, offset: 1, attempts: 2, waitMs: 0 },
    ]);
  });

  test('a letter keeps the key and the headers, also a delay that cannot be read', async () => {
    await cluster.addTopic('t', 1);
    await cluster.addTopic('letters', 1);
    const client = cluster.client();
    const record = { key: utf8Encode('k'), value: null, timestamp: 7, headers: { 'deliver-after': 'soon' } };
    await client.producer({ onBadDelay: 'send' }).send('t', record);
    const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], until: 'end' });
    await consumer.run(() => Promise.reject({ status: 503 }), LETTERS);
    const [letter] = await cluster.records('letters', 0);
    expect(letter).toMatchObject({ key: record.key, value: null });
    expect(letter?.headers.map(({ name, value }) => `${name}=${value && utf8Decode(value)}`)).toEqual([
      'deliver-after=soon',
      ...['topic=t', 'partition=0', 'offset=0', 'delivery.count=1', 'message={"status":503}', 'timestamp=7'].map(
        (each) => `__dlq.errors.${each}`,
      ),
    ]);
  });

  test('a letter that cannot be written ends the run before its record', async () => {
    await cluster.addTopic('t', 1);
    await cluster.append(0, ['1']);
    const client = cluster.client();
    await client.admin().createTopics([{ name: 'letters', configs: { 'cleanup.policy': 'compact' } }]);
    const consumer = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], until: 'end' });
    const cause = new Error('unlucky');
    await expect(consumer.run(() => Promise.reject(cause), LETTERS)).rejects.toMatchObject({
      code: 'INVALID_RECORD',
      cause,
    });
    expect(consumer.position('t', 0)).toBe(0n);
    await expect(consumer.run(() => undefined, { deadLetterTopic: 't' })).rejects.toThrow('another topic');
  });
});
