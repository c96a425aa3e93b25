import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { parseSchema } from '@moldau/schemas';
import { afterAll, describe, expect, test } from 'vitest';
import { readDefinitions } from '../src/commands/connect/definitions.ts';
import { readOffsetsFile } from '../src/commands/group/offsets-file.ts';
import { readSchemaFile } from '../src/commands/schema/schema-file.ts';
import { Context } from '../src/context.ts';
import { readDeclaration } from '../src/input/declaration.ts';
import { readDocuments } from '../src/input/documents.ts';
import { RealCluster } from './real-cluster.ts';
import { Collector } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-input-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** Saves a file, and returns what a reader makes of it, with its notes. */
async function read<T>(name: string, text: string, reader: (context: Context) => Promise<T>) {
  writeFileSync(join(directory, name), text);
  const stderr = new Collector();
  const io = { stdin: new PassThrough(), stdout: new Collector(), stderr, env: {}, directory };
  const result = await reader(new Context(io as never, {} as never));
  return { result, notes: stderr.text };
}

describe('group seek --to-file', () => {
  const offsets = (text: string) =>
    read('f', text, async (context) =>
      (await readOffsetsFile(context, 'f', 'g')).map(({ topic, partition, to }) => [
        topic,
        partition,
        Object(to).offset,
      ]),
    );

  test.each([
    [
      "\nConsumer group 'g' has no active members.\n\nGROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID HOST CLIENT-ID\ng  seek  0  12  2000  1988  - - -\ng  seek  1  -  5  -  - - -\n",
      '1 line without an offset skipped\n',
    ],
    ['GROUP  TOPIC  PARTITION  COMMITTED  END  LAG  MEMBER\ng      seek           0         12   20    8  -\n', ''],
    [
      'GROUP   TOPIC  PARTITION  NEW-OFFSET\ng       seek   0          12\nh, two  seek   0          1\n',
      '1 line of other groups skipped: h, two\n',
    ],
    ['Offset,Topic,Partition\r12,seek,0\r', ''],
    ['g,seek,0,12\nh,seek,0,1\n', '1 line of other groups skipped: h\n'],
  ])('reads %j', async (text, notes) => {
    expect(await offsets(text)).toEqual({ result: [['seek', 0, 12n]], notes });
  });

  test.each([
    ['seek,0,1,200\nseek,1,3\n', 'line 1 of f has four cells, but other lines have three: "seek,0,1,200"'],
    ['topic,partition,offset\nseek,0,1,200\n', 'line 2 of f is malformed'],
    ['# nothing\n', 'f has no offsets of g'],
  ])('rejects %j', async (text, message) => {
    await expect(offsets(text)).rejects.toThrow(message);
  });
});

describe('connect apply', () => {
  const definitions = (name: string, text: string) =>
    read(name, text, async (context) =>
      (await readDefinitions(context, [name])).map(({ config, initialState }) => ({
        ...Object.fromEntries(config),
        initialState,
      })),
    );
  const LINES = { name: 'lines', 'connector.class': 'FileSource', file: 'in.txt', topic: 'lines' };
  const NESTED = 'name: lines\nconfig:\n  connector.class: FileSource\n  file: in.txt # the export\n  topic: lines\n';

  test.each(['c.yaml', 'c'])('reads YAML in the file %s', async (name) => {
    expect(await definitions(name, NESTED)).toEqual({ result: [LINES], notes: '' });
  });

  test("reads several documents, Strimzi's resources, and each setting as it is written", async () => {
    const flat = 'name: a\nconnector.class: X\nversion: 1.10\npin: 007\nid: 9007199254740993\nflag: no\n';
    const resource = `apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\nmetadata: {name: b}\nspec:\n  class: Y\n  tasksMax: 2\n  state: paused\n  autoRestart: {enabled: true}\n  config: {rate: 1.50}\n`;
    expect(await definitions('c.yml', `---\n${flat}---\n${resource}---\n`)).toEqual({
      result: [
        { name: 'a', 'connector.class': 'X', version: '1.10', pin: '007', id: '9007199254740993', flag: 'no' },
        { name: 'b', 'connector.class': 'Y', 'tasks.max': '2', rate: '1.50', initialState: 'PAUSED' },
      ],
      notes: expect.stringContaining('c.yml, connector 2: spec.autoRestart is ignored\n'),
    });
  });

  test('takes a comment, quotes and a second value as Java does, and says so', async () => {
    const text =
      'name=lines\nconnector.class=FileSource\nfile=in.txt  # the export\ntopic=a\ntopic=lines\ntoken="secret"\n';
    expect(await definitions('c.properties', text)).toEqual({
      result: [{ ...LINES, file: 'in.txt  # the export', token: '"secret"' }],
      notes:
        'c.properties:3: the value of file has " #", which is part of the value: a comment needs a line of its own\n' +
        'c.properties:5: the value of topic replaces that of an earlier line\n' +
        'c.properties:6: the value of token is in quotes, which are part of the value\n',
    });
  });

  test.each([
    ['name: a\ntoken: secret: x\n', 'c.yaml is not valid YAML at line 2, column 8'],
    ['name: a\nname: secret\n', 'line 2, column 1: duplicate key'],
    ['token: *secret\n', 'has an alias'],
    ['token: !secret x\n', 'tag resolve failed'],
    ['&a [*a]', 'more than 200 levels'],
    ['apiVersion: v1\nkind: Secret\n', 'is a "Secret", but this command reads only KafkaConnector'],
  ])('rejects %j without its values', async (text, message) => {
    const error = String(await definitions('c.yaml', text).catch((thrown: unknown) => thrown));
    expect(error).toContain(message);
    expect(error).not.toContain('secret');
  });
});

test.each([
  'topics:\n  - name: a.b\n    partitions: 3\n    replicationFactor: 2\n    config:\n      retention.ms: 9223372036854775807\n',
  'apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a}\nspec: {topicName: a.b, partitions: 3, replicas: 2, config: {retention.ms: 9223372036854775807}}\n',
  'topics:\r  - name: a.b\r    partitions: "3"\r    replicationFactor: 2\r    config:\r      retention.ms: 9223372036854775807\r',
])('cluster apply: reads YAML (%#)', async (text) => {
  const { result } = await read('c.yaml', text, async () =>
    readDeclaration(await readDocuments(directory, 'c.yaml'), 'c.yaml', () => undefined),
  );
  expect(result.topics).toEqual([
    { name: 'a.b', partitions: 3, replicationFactor: 2, config: { 'retention.ms': '9223372036854775807' } },
  ]);
});

test.each([
  [
    'a.avsc',
    '// Licensed under Apache 2.0\n{"type":"enum",/* " */"name":"A","doc":"http://a/*","symbols":["B"]}',
    'AVRO',
    '"doc":"http://a/*"',
  ],
  ['a.txt', '/* Licence */ {"type":"fixed","name":"A","size":1}', 'AVRO', '"size":1'],
  ['a.yaml', 'type: object\nproperties:\n  config: {type: integer, minimum: 1}\n', 'JSON', '"minimum":1'],
])('schema register: reads %s', async (file, text, schemaType, part) => {
  const { result } = await read(file, text, (context) => readSchemaFile(context, { subject: 's' } as never, { file }));
  expect(result.schemaType).toBe(schemaType);
  expect(parseSchema({ type: result.schemaType ?? 'AVRO', text: result.schema }).text).toContain(part);
});

describe('what kubectl get prints', () => {
  const metadata = (name: string) => ({ name, uid: 'u', annotations: { 'last-applied-configuration': '{}\n' } });
  const resource = (kind: string, name: string, spec: object) => ({
    apiVersion: 'kafka.strimzi.io/v1beta2',
    kind,
    metadata: metadata(name),
    spec,
    status: { conditions: [{ status: 'True', type: 'Ready' }] },
  });
  const listOf = (...items: object[]): string =>
    JSON.stringify({ apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } }, null, 4).replace(
      '"LONG"',
      '9223372036854775807',
    );
  const declared = async (name: string, text: string) =>
    (await read(name, text, async () => readDeclaration(await readDocuments(directory, name), name, () => undefined)))
      .result;
  const user = (rule: object) =>
    resource('KafkaUser', 'ann', {
      authentication: { type: 'tls' },
      authorization: { type: 'simple', acls: [rule] },
      quotas: { producerByteRate: 1048576 },
    });
  const CONNECTOR = resource('KafkaConnector', 'in', { class: 'X', tasksMax: 1, state: 'stopped', config: { a: 1 } });

  // JSON is YAML too.
  test.each(['list.json', 'list.yaml'])('cluster apply reads topics, users and connectors in %s', async (name) => {
    const config = { 'retention.ms': 1000, 'retention.bytes': 'LONG', 'cleanup.policy': ['compact', 'delete'] };
    const text = listOf(
      resource('KafkaTopic', 'orders', {
        partitions: 3,
        replicas: 1,
        config: { ...config, 'segment.ms': '6.048e+08' },
      }),
      resource('KafkaTopic', 'consumer-offsets---84e7', { topicName: '__consumer_offsets', partitions: 50 }),
      user({
        resource: { type: 'transactionalId', name: 'a-', patternType: 'prefix' },
        operations: ['DescribeConfigs'],
        type: 'deny',
      }),
      CONNECTOR,
    );
    const acl = { principal: 'User:CN=ann', operation: 'describe-configs', permission: 'deny', host: '*' };
    expect(await declared(name, text)).toMatchObject({
      topics: [
        {
          name: 'orders',
          partitions: 3,
          config: {
            'retention.ms': '1000',
            'retention.bytes': '9223372036854775807',
            'cleanup.policy': 'compact,delete',
            'segment.ms': '604800000',
          },
        },
      ],
      users: [{ acls: [{ ...acl, resourceType: 'transactional-id', resourceName: 'a-', patternType: 'prefixed' }] }],
      quotas: [{ entity: { user: 'CN=ann' }, values: { producer_byte_rate: 1048576 } }],
      connectors: [{ name: 'in', state: 'STOPPED', config: { 'connector.class': 'X' } }],
    });
  });

  test('a literal name that ends with a star does not become a prefix', async () => {
    const text = listOf(user({ resource: { type: 'topic', name: 'a*' }, operation: 'Read' }));
    await expect(declared('list.json', text)).rejects.toThrow('"a*" is no name of a topic');
  });

  test('connect apply reads a list', async () => {
    const { result } = await read('l.json', listOf(CONNECTOR), (context) => readDefinitions(context, ['l.json']));
    expect(result).toMatchObject([{ name: 'in', initialState: 'STOPPED' }]);
  });
});

test('topic delete-records: reads the file of kafka-delete-records', async () => {
  const cluster = await RealCluster.start();
  for (const topic of ['orders', 'prices']) await cluster.run(['produce', topic, '-p', '0'], { stdin: 'a\nb\nc\n' });
  const file = join(directory, 'offsets.json');
  const partitions = [
    { topic: 'orders', partition: 0, offset: 1 },
    { topic: 'prices', partition: 0, offset: -1 },
  ];
  writeFileSync(file, JSON.stringify({ partitions, version: 1 }));
  expect((await cluster.run(['topic', 'delete-records', 'orders', '-f', file, '-y'])).code).toBe(2);
  expect((await cluster.run(['topic', 'delete-records', '--offset-json-file', file, '-y'])).code).toBe(0);
  expect([await cluster.offset('orders', 'earliest'), await cluster.offset('prices', 'earliest')]).toEqual([1, 3]);
});

describe('input without bounds', () => {
  const DEEP = '['.repeat(20_000) + ']'.repeat(20_000);

  test.each([
    ['cluster apply', 'deep.json', DEEP, 'more than 200 levels'],
    ['cluster apply', 'deep.yaml', DEEP, 'more than 200 levels'],
    ['chaos run', 'deep.json', DEEP, 'more than 200 levels'],
    ['connect apply -f', 'deep.json', DEEP, 'more than 200 levels'],
    ['reassign apply -f', 'deep.json', DEEP, 'more than 200 levels'],
    ['connect apply -f', 'long.json', `{"${'x'.repeat(500_000)}":[]}`, 'must be a string'],
    ['cluster apply', 'comment.json', '{ // topics\n}', 'line 1, column 3: JSON has no comments'],
  ])('%s %s is rejected in few words', async (command, name, text, message) => {
    writeFileSync(join(directory, name), text);
    const { code, err } = await new ScriptedCluster().run([...command.split(' '), join(directory, name)]);
    expect(err).toContain(message);
    expect([code, err.length < 10_000]).toEqual([2, true]);
  });

  test.each([
    [2_000_000, /^line 1 has more than 65536 bytes$/],
    [60_000, /^line 1 of f is malformed: "x{60}\.\.\.x{60}"$/],
  ])('group seek does not repeat a line of %i bytes', async (bytes, message) => {
    await expect(read('f', 'x'.repeat(bytes), (context) => readOffsetsFile(context, 'f', 'g'))).rejects.toThrow(
      message,
    );
  });
});
