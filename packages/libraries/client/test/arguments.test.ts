import { describe, expect, test } from 'vitest';
import type { AssignmentOptions, Client, NewTopicSpec } from '../src/index.ts';
import { describeBothWays, FakeCluster } from './fake-cluster.ts';

/** Passes a value of a wrong type, as a JavaScript program can. */
function any<T>(value: unknown): T {
  return value as T;
}

const PLACE = { topic: 't', partition: 0 };

describe('invalid argument: the error contains its name', () => {
  test.each<readonly [string, (client: Client) => unknown, RegExp]>([
    ['a record', (client) => client.producer().send('t', any(undefined)), /record must be an object, not undefined/],
    ['options', (client) => client.producer(any<object>(5)), /options must be an object, not a number/],
    [
      'assignments',
      (client) => client.consumer(any<AssignmentOptions>({})),
      /assignments must be a list, not undefined/,
    ],
    [
      'topics of a group',
      (client) => client.consumer({ group: 'g', topics: any('t') }),
      /topics must be a list, not a string/,
    ],
    [
      'a list of topics',
      (client) => client.admin().createTopics(any({ name: 't' })),
      /topics must be a list, not an object/,
    ],
    [
      'a count',
      (client) => client.admin().createTopics([any<NewTopicSpec>({ name: 't', partitions: '3' })]),
      /topics\[0\].partitions must be a whole number, not a string/,
    ],
    ['names', (client) => client.admin().deleteTopics(any('t')), /names must be a list, not a string/],
    [
      'a partition twice',
      (client) =>
        client.admin().deleteRecords([
          { ...PLACE, before: 1n },
          { ...PLACE, before: 2n },
        ]),
      /deletions contains partition 0 of topic t twice/,
    ],
    [
      'an offset twice',
      (client) =>
        client.admin().alterGroupOffsets('g', [
          { ...PLACE, offset: 1n },
          { ...PLACE, offset: 2n },
        ]),
      /offsets contains partition 0 of topic t twice/,
    ],
  ])('%s', async (_, use, message) => {
    const { client } = new FakeCluster(1).client();
    const used = (async () => await use(client))();
    await expect(used).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringMatching(message) });
  });
});

test.each<readonly [unknown, RegExp]>([
  [undefined, /bootstrap must be a list of addresses/],
  ['127.0.0.1:9092', /bootstrap must be a list of addresses/],
  [[], /the bootstrap list is empty/],
  [['kafka://a'], /no host:port/],
  [['kafka+ssl://a:1'], /use the options tls and sasl/],
  [['kafka://ann:secret@a:1'], /^an address cannot contain a login: use the option sasl$/],
  [['http://a:1'], /there is no protocol http:/],
  [['a:1', 'kafka://b:1'], /has another protocol/],
])('bootstrap list: %j is refused', (bootstrap, message) => {
  const cluster = new FakeCluster(1);
  expect(() => cluster.client({ bootstrap: any(bootstrap) })).toThrow(message);
});

describeBothWays('records', () => {
  test('a record without a timestamp and with 3,000 unnamed headers can be consumed and produced again', async () => {
    const cluster = new FakeCluster(2);
    cluster.addTopic('t', 1);
    const { client } = cluster.client();
    const headers = Array.from({ length: 3_000 }, () => ({ name: '', value: null }));
    const producer = client.producer();
    await cluster.settle(producer.send('t', { value: new Uint8Array(1), timestamp: -1, headers }));
    const messages = client.consumer({ assignments: [{ topic: 't', from: 'earliest' }] })[Symbol.asyncIterator]();
    const { value: first } = await cluster.settle(messages.next());
    expect(first).toMatchObject({ timestamp: -1, headers });
    await cluster.settle(producer.send('t', first));
    const { value: second } = await cluster.settle(messages.next());
    expect(second).toEqual({ ...first, offset: 1n });
  });
});
