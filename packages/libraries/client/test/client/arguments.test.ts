import { describe, expect, test } from 'vitest';
import {
  type AssignmentOptions,
  type Client,
  type ClientOptions,
  createClient,
  type NewTopicSpec,
} from '../../src/index.ts';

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
    await using client = createClient({ bootstrap: ['127.0.0.1:1'] });
    const used = (async () => await use(client))();
    await expect(used).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringMatching(message) });
  });
});

test.each<readonly [unknown, RegExp]>([
  [undefined, /bootstrap must be a list of addresses/],
  [9092, /bootstrap must be a list of addresses/],
  [' , ', /the bootstrap list is empty/],
  ['a:1, b', /'b' in the bootstrap list is no host:port/],
  [[], /the bootstrap list is empty/],
  [['kafka://a'], /no host:port/],
  [['kafka+ssl://a:1'], /use the options tls and sasl/],
  [['kafka://ann:secret@a:1'], /^an address cannot contain a login: use the option sasl$/],
  [['http://a:1'], /there is no protocol http:/],
  [['a:1', 'kafka://b:1'], /has another protocol/],
])('bootstrap list: %j is rejected', (bootstrap, message) => {
  expect(() => createClient({ bootstrap: any(bootstrap) })).toThrow(message);
});

test.each([[[]], [['nonsense']], [['a:1', 'b:']], [['a:0']], [['a:70000']], [['http://a:1']], [[undefined]]])(
  'bootstrap list %j is rejected with the code INVALID_ARGUMENT',
  (bootstrap) => {
    const options = { bootstrap } as unknown as ClientOptions;
    expect(() => createClient(options)).toThrow(
      expect.objectContaining({ name: 'MoldauError', code: 'INVALID_ARGUMENT', retriable: false }),
    );
  },
);

test('IPv4 and IPv6 addresses are accepted', async () => {
  const create = async () => createClient({ bootstrap: ['[::1]:19100', '127.0.0.1:1', 'a.b-c:65535'] }).close();
  await expect(create()).resolves.toBeUndefined();
});
