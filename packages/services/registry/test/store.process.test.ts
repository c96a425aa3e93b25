import { createHash } from 'node:crypto';
import { Admin, type Client, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { RegistryClient } from '@moldau/registry-client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type RegistryOptions, startRegistry } from '../src/index.ts';
import { record, rejected } from './examples.ts';

const COMPACTED = { partitions: 1, configs: { 'cleanup.policy': 'compact' } };

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster();
  client = cluster.client();
});
afterAll(() => cluster.close());

async function start(topic: string, options: Partial<RegistryOptions> = {}) {
  const log: string[] = [];
  const logger = pinoLogger({ level: 'info', write: (line) => log.push(line) });
  const registry = await startRegistry({
    client: { bootstrap: cluster.bootstrap },
    listen: '127.0.0.1:0',
    topic,
    logger,
    ...options,
  });
  onTestFinished(() => registry.close());
  const get = async (path: string) => (await fetch(registry.url + path)).json();
  return { registry, log, get, api: new RegistryClient({ url: registry.url, timeoutMs: 120_000 }) };
}

function overKafka(): Partial<RegistryOptions> {
  return { client: { bootstrap: cluster.kafka.map((address) => `kafka://${address}`) } };
}

async function fill(topic: string, records: Iterable<readonly [string | null, string | null]>): Promise<void> {
  await cluster.createTopic(topic, COMPACTED);
  await using producer = client.producer({ key: string(), value: string() });
  await Promise.all([...records].map(([key, value]) => producer.send(topic, { key, value })));
}

/** A version as Confluent's registry stores it. Moldau adds `ts`. */
function schema(subject: string, version: number, fields: object): [string, string] {
  return [
    JSON.stringify({ keytype: 'SCHEMA', subject, version, magic: 1 }),
    JSON.stringify({ subject, version, ...fields }),
  ];
}

/** Returns what compaction leaves of a topic in the end: the last record of each key, and no tombstone. */
async function compacted(topic: string): Promise<Map<string, string>> {
  await using producer = client.producer({ key: string(), value: string() });
  const end = await producer.send(topic, { key: '{"keytype":"NOOP","magic":0}', value: null });
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    key: string(),
    value: string(),
  });
  const records = new Map<string, string>();
  for await (const { key, value, offset } of consumer) {
    records.delete(key ?? '');
    if (value !== null) records.set(key ?? '', value);
    if (offset === end.offset) break;
  }
  return records;
}

describe('registry store', () => {
  test('instances that write at the same time lose no version and double no id', async () => {
    const instances = await Promise.all([start('race'), start('race'), start('race', overKafka())]);
    const acknowledged = await Promise.all(
      instances.flatMap(({ api }, instance) =>
        Array.from({ length: 12 }, async (_, index) => {
          // Each instance sends the even schemas, and only one each odd schema.
          const schema = record('R', index % 2 === 0 ? `f${index}` : `f${index}_${instance}`);
          const id = await api.register('shared', schema);
          expect((await instances[(instance + 1) % 3]?.api.lookup('shared', schema))?.id).toBe(id);
          return `${id} ${schema.schema}`;
        }),
      ),
    );
    const numbers = Array.from({ length: 6 + 18 }, (_, index) => index + 1);
    for (const { api } of [...instances, await start('race')]) {
      const versions = await api.schemas();
      expect(versions.map(({ version, id }) => [version, id])).toEqual(numbers.map((each) => [each, each]));
      expect(new Set(versions.map(({ id, schema }) => `${id} ${schema}`))).toEqual(new Set(acknowledged));
    }
  });

  test('of two schemas that exclude each other, exactly one is accepted', async () => {
    const instances = await Promise.all([start('rivals'), start('rivals')]);
    for (let round = 0; round < 5; round++) {
      const outcomes = await Promise.allSettled(
        instances.map(({ api }, index) => api.register(`s${round}`, record('R', `f${index}!`))),
      );
      expect(outcomes.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: rejected(40901) }]);
    }
  });

  test('the open transaction of a dead instance holds up no read, and never counts', async () => {
    const { api, registry } = await start('dead');
    await api.register('s', record('R', 'a'));
    const dead = client.producer({ transactionalId: 'moldau-registry-dead', key: string(), value: string() });
    const late = dead.transaction(async (transaction) => {
      const key = '{"keytype":"SCHEMA","subject":"ghost","version":1,"magic":1}';
      await transaction.send('dead', { key, value: '{"id":2,"schema":"\\"int\\""}' });
      expect(await api.subjects()).toEqual(['s']);
      // A client would repeat a request that has timed out.
      const headers = { 'content-type': 'application/json' };
      const request = { method: 'POST', headers, body: JSON.stringify(record('R', 'b')) };
      expect(await (await fetch(`${registry.url}/subjects/s/versions`, request)).json()).toMatchObject({ id: 2 });
    });
    await expect(late).rejects.toMatchObject({ code: 'PRODUCER_FENCED' });
    expect(await (await start('dead')).api.subjects({ deleted: true })).toEqual(['s']);
  });

  test('compaction changes nothing, and frees no id', async () => {
    const { api } = await start('long');
    for (const field of ['a', 'b', 'c']) await api.register('s', record('R', field));
    await api.deleteSubject('s');
    await api.register('s', record('R', 'd'));
    await api.deleteVersion('s', 2, { permanent: true });
    await api.setConfig({ compatibilityLevel: 'FULL' });
    const highest = await api.register('t', record('T'));
    for (const permanent of [false, true]) await api.deleteSubject('t', { permanent });
    await fill('short', await compacted('long'));
    const copy = (await start('short')).api;
    expect(await copy.schemas({ deleted: true })).toEqual(await api.schemas({ deleted: true }));
    expect(await copy.config()).toEqual({ compatibilityLevel: 'FULL' });
    expect(await copy.register('u', record('U'))).toBe(highest + 1);
  });

  test("another registry's topic is taken over", async () => {
    const proto = 'syntax = "proto3";\n\n\nmessage  M {\n    string a = 1;\n}\n';
    await fill('theirs', [
      ['{"keytype":"NOOP","magic":0}', null],
      ['{"keytype":"CONFIG","subject":null,"magic":0}', '{"compatibilityLevel":"NONE"}'],
      schema('avro', 1, { id: 1, schema: '"int"', deleted: false }),
      ['{"keytype":"DELETE_SUBJECT","subject":"avro","magic":0}', '{"subject":"avro","version":1}'],
      schema('avro', 2, { id: 21, schema: '{"type":"Unknown"}', md5: 'AAECAwQFBgcICQoLDA0ODw==' }),
      schema('proto', 1, { id: 22, schemaType: 'PROTOBUF', schema: proto, deleted: false }),
      ['{"subject":"odd","version":1,"magic":1,"keytype":"SCHEMA"}', '{"id":23,"schema":"\\"long\\""}'],
      ['{"keytype":"MODE","subject":"proto","magic":0}', '{"mode":"READONLY"}'],
      schema('plugin', 1, { id: 40, schemaType: 'XML', schema: '<a/>' }),
      ['{"keytype":"EXPORTER","magic":0}', '{}'],
      ['not json', '{}'],
    ]);
    const { api, registry } = await start('theirs');
    expect(await api.subjects()).toEqual(['avro', 'odd', 'proto']);
    expect(await api.versions('avro')).toEqual([2]);
    expect((await api.schemaByGuid('00010203-0405-0607-0809-0a0b0c0d0e0f')).schema).toContain('Unknown');
    // The MD5 of the text.
    expect((await api.schemaById(1)).guid).toBe('ef524ea1-b91e-7317-3d93-8ade36c1db32');
    expect(await api.mode({ subject: 'proto' })).toBe('READONLY');
    const sameProto = { schemaType: 'PROTOBUF', schema: 'syntax="proto3";message M{string a=1;}' } as const;
    expect(await api.register('proto', sameProto)).toBe(22);
    expect(await api.register('odd', { schema: '"string"' })).toBe(41);
    await api.deleteConfig();
    await expect(api.register('avro', record('R'))).rejects.toThrow('Version 2 cannot be compared');
    for (const permanent of [false, true]) await api.deleteVersion('odd', 1, { permanent });
    expect(await (await fetch(`${registry.url}/metrics`)).text()).toContain(
      'moldau_registry_records_skipped_total 1\n',
    );

    const left = await compacted('theirs');
    expect([...left.keys()].filter((key) => /CONFIG|"odd"/.test(key))).toEqual([schema('odd', 2, {})[0]]);
    expect(JSON.parse(left.get(schema('odd', 2, {})[0]) ?? '')).toEqual({
      subject: 'odd',
      version: 2,
      id: 41,
      md5: expect.any(String),
      schema: '"string"',
      ts: expect.any(Number),
      deleted: false,
    });
  });

  test('a topic with another name tells backups that it has schemas', async () => {
    await (await start('types')).api.register('a', { schema: '"string"' });
    const [configs] = await client.admin().describeConfigs([{ type: 'topic', name: 'types' }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'backup.order', value: 'schemas' }));
  });

  test.for([
    ['retained', { partitions: 1 }, 'cleanup.policy=delete'],
    ['both', { partitions: 1, configs: { 'cleanup.policy': 'compact,delete' } }, 'cleanup.policy=compact,delete'],
    ['wide', { ...COMPACTED, partitions: 2 }, '2 partitions'],
  ] as const)('the topic %s would lose data, so nothing starts or writes', async ([topic, options, problem]) => {
    const early = await start(topic);
    await cluster.createTopic(topic, options);
    await expect(start(topic)).rejects.toThrow(problem);
    await expect(early.api.setMode('READONLY')).rejects.toThrow(problem);
  });

  test('the topic cannot be created, and the rejection says what to change', async () => {
    await expect(start('a/b')).rejects.toThrow('--schemas-topic');
    const { api } = await start('copies', { replicationFactor: 5 });
    await expect(api.setMode('READONLY')).rejects.toThrow('--replication-factor');
  });

  test('an instance whose topic is deleted ends instead of giving ids out again', async () => {
    const { api, registry } = await start('deleted');
    await api.setMode('READONLY');
    await client.admin().deleteTopics(['deleted']);
    expect(await registry.closed).toMatchObject({ failure: { code: 'UNKNOWN_TOPIC_OR_PARTITION' } });
  });

  test('a check that takes too long is rejected, and the registry goes on', async () => {
    const { api } = await start('slow', { checkMsMax: 1 });
    const wide = record('R', ...Array.from({ length: 50_000 }, (_, index) => `f${index}`));
    for (let round = 0; round < 2; round++)
      await expect(api.register('s', wide)).rejects.toMatchObject(rejected(42209));
    expect(await api.subjects()).toEqual([]);
  });

  test('known ids resolve while the cluster is down', async () => {
    const { api } = await start('down');
    const id = await api.register('s', { schema: '"int"' });
    await cluster.kill(1);
    expect((await api.schemaById(id)).schema).toBe('"int"');
    await cluster.start(1);
    expect(await api.register('s', { schema: '"long"' })).toBe(id + 1);
  });
});

describe('registry takeover', () => {
  const CONFIGS = [
    ['{"keytype":"CONFIG","magic":0}', '{"compatibilityLevel":"NONE"}'],
    ['{"keytype":"CONFIG","subject":"s","magic":0}', '{"subject":"s","normalize":true}'],
  ] as const;
  const [theirs, ours] = [
    schema('a', 1, { id: 1, schema: '"int"' }),
    schema('b', 1, { id: 2, schema: '"long"', ts: 1 }),
  ];

  test.for([
    ['confluent', [theirs], {}, 'BACKWARD'],
    ['confluent-restored', [schema('a', 1, { id: 1, schema: '"int"', offset: 0, ts: 1 })], {}, 'BACKWARD'],
    ['confluent-full', [theirs], { defaultCompatibility: 'FULL' }, 'FULL'],
    ['confluent-merged', [theirs], { configInheritance: 'merged' }, 'NONE'],
    ['moldau', [ours], {}, 'NONE'],
    ['taken-earlier', [theirs, ours], {}, 'NONE'],
  ] as const)(
    'the level in force of %s stays, also when its schemas are gone',
    async ([topic, versions, options, level]) => {
      await fill(topic, [...CONFIGS, ...versions]);
      const { api } = await start(topic, options);
      expect(await api.config({ subject: 's' })).toMatchObject({ compatibilityLevel: level });
      const last = (await api.subjects()).at(-1) ?? '';
      for (const permanent of [false, true]) await api.deleteSubject(last, { permanent });
      await fill(`${topic}-later`, await compacted(topic));
      const later = (await start(`${topic}-later`, options)).api;
      expect(await later.config({ subject: 's' })).toMatchObject({ compatibilityLevel: level });
      expect(await later.config({ subject: 'other' })).toMatchObject({ compatibilityLevel: 'NONE' });
    },
  );

  test('encrypted metadata is neither served, inherited nor lost', async () => {
    const metadata = (properties: object) => ({ properties: { ...properties, owner: 'shop' }, sensitive: ['key'] });
    const md5 = createHash('md5').update('"int"\x01keysecretownershopkey').digest('base64');
    const stored = { id: 1, md5, schema: '"int"', metadata: metadata({ __enc__: 'true', key: 'Y2lwaGVy' }) };
    await fill('encrypted', [schema('s', 1, stored)]);
    const { api, get, log } = await start('encrypted');
    await api.register('s', { schema: '"long"' });
    for (const path of ['/schemas', '/schemas/ids/1', '/subjects/s/versions/1'])
      expect(JSON.stringify(await get(path))).not.toMatch(/__enc__|Y2lwaGVy/);
    expect((await api.version('s', 2)).metadata).toEqual(metadata({}));
    expect(await api.register('s', { schema: '"int"', metadata: metadata({ key: 'secret' }) })).toBe(1);
    await expect.poll(() => log.join('')).toMatch(/are encrypted.*schema_unreadable/);
    await api.deleteVersion('s', 1);
    const [key] = schema('s', 1, {});
    expect(JSON.parse((await compacted('encrypted')).get(key) ?? '')).toMatchObject({ ...stored, deleted: true });
  });

  test('with the secret, sensitive metadata is served and inherited, and stays encrypted in the topic', async () => {
    // Tink 1.16.1 made these: a keyset after one rotation, and a value under its earlier key.
    const encryptedKeyset =
      '6XRU5CgWmhD6+a8/e2w0j9BX3FyE+qxsLoTIkRjxQe3GJLxjkkQyG+ATFudv12J/57xTNFIhEUlaaPrEsvAD62DHdtQZiz/CAWiEFewYsctd9fsaqcVH46gVj57d9X7xS4whgy2e/pFk0Xbjex2cnlQ6fCw+fn9hrJtbHs2w/C9S4XSllkSY1nQsCX4yhxfj9vio9ftgCUKOMBSa0dLbJtKJOrQmnFQsE0jdKqcbY7TJ7a9Nie/3SIe3iDMOCc/Ja+wmTa97DFDBtLFP';
    const ciphertext = 'AT3HtiGzTzJm80jcnQhgLp4zWJjZ6r5NV70t3grirtCffl3Q5dv19g==';
    const metadata = (key: string, more = {}) => ({ properties: { key, owner: 'shop', ...more }, sensitive: ['key'] });
    const stored = (key: string) => ({ schema: '"int"', metadata: metadata(key, { __enc__: 'true' }) });
    await fill('_schema_encoders', [['default', JSON.stringify({ encryptedKeyset })]]);
    await fill('opened', [
      schema('s', 1, { id: 1, ...stored(ciphertext) }),
      schema('cut', 1, { id: 2, ...stored(ciphertext.slice(0, 12)) }),
    ]);
    const { api } = await start('opened', { encoder: { secret: 'sample' } });
    await api.register('s', { schema: '"long"' });
    await api.deleteVersion('s', 1);
    for (const id of [1, 3]) expect((await api.schemaById(id)).metadata).toEqual(metadata('sécret'));
    expect((await api.schemaById(2)).metadata?.properties).toEqual({ owner: 'shop' });
    expect([...(await compacted('opened')).values()].join()).not.toContain('sécret');
    for (const [topic, problem] of [
      [undefined, 'does not open'],
      ['opened', 'has no keys'],
      ['absent', 'absent'],
    ])
      await expect(start('opened', { encoder: { secret: 'wrong', topic } })).rejects.toThrow(problem);
  });

  test('the start lists the stored schemas that cannot be read', async () => {
    await fill('listed', [
      theirs,
      schema('broken', 1, { id: 2, schema: '"Unknown"' }),
      schema('orphan', 1, { id: 3, schema: '"E"', references: [{ name: 'E', subject: 'gone', version: 1 }] }),
      schema('unpinned', 1, { id: 4, schema: '"int"', references: [{ name: 'E', subject: 'a', version: -1 }] }),
      schema('plugin', 1, { id: 5, schemaType: 'XML', schema: '<a/>' }),
    ]);
    const { log } = await start('listed');
    await expect.poll(() => log.join(''), { timeout: 10_000 }).toContain('registry.schemas_checked');
    const listed = log.filter((line) => line.includes('schema_unreadable')).map((line) => JSON.parse(line).subject);
    expect(listed.sort()).toEqual(['broken', 'orphan', 'plugin']);
  });

  test('a request finds the version that Confluent gave for it', async () => {
    const rule = { name: 'r', type: 'CEL' };
    const ruleSet = { domainRules: [{ ...rule, kind: 'TRANSFORM', mode: 'WRITEREAD', disabled: false }] };
    await fill('ruled', [theirs, schema('a', 2, { id: 2, schema: '"int"', ruleSet })]);
    const { api } = await start('ruled');
    expect(await api.register('a', { schema: '"int"' })).toBe(1);
    expect(await api.register('a', { schema: '"int"', ruleSet: { domainRules: [rule] } })).toBe(2);
  });

  test('serializers find the subject that is associated with their topic, as long as it exists', async () => {
    const names = {
      resourceName: 'orders',
      resourceNamespace: 'c1',
      resourceType: 'topic',
      associationType: 'value',
      subject: 'a',
    };
    const key = JSON.stringify({ keytype: 'ASSOC', tenant: 'default', ...names, magic: 0 });
    await fill('associated', [theirs, [key, JSON.stringify({ ...names, resourceId: 'r1', lifecycle: 'WEAK' })]]);
    const { api, get } = await start('associated');
    for (const path of ['resources/-/orders?resourceType=topic&associationType=value', 'resources/r1', 'subjects/a'])
      expect(await get(`/associations/${path}`)).toMatchObject([names]);
    for (const path of ['c2/orders', 'c1/orders?associationType=key'])
      expect(await get(`/associations/resources/${path}`)).toEqual([]);
    for (const permanent of [false, true]) await api.deleteSubject('a', { permanent });
    expect(await get('/associations/resources/-/orders')).toEqual([]);
  });

  const oneof = '  oneof how {\n    string card = 1;\n  }\n';
  const pay = (body: string) => `syntax = "proto3";\n\nmessage Pay {\n${body}}\n`;
  const priced = (zero: string) =>
    `{"type":"record","name":"R","fields":[{"name":"f","type":"double","default":${zero}}]}`;
  const SOURCES = {
    PROTOBUF: 'syntax = "proto3"; message Pay { oneof how { string card = 1; } int32 amount = 3; }',
    AVRO: priced(' 0.0'),
  };

  // The first text is what that registry stored for the source. The others came from other sources.
  test.for([
    ['their-oneof', 'PROTOBUF', undefined, [pay(`  int32 amount = 3;\n\n${oneof}`)]],
    ['our-oneof', 'PROTOBUF', 1, [pay(`${oneof}  int32 amount = 3;\n`), pay(`  int32 amount = 3;\n\n${oneof}`)]],
    ['their-zero', 'AVRO', undefined, [priced('0.0'), priced('0')]],
    ['our-zero', 'AVRO', 1, [priced('0')]],
  ] as const)('the source of %s keeps its id, also in a new subject', async ([topic, schemaType, ts, texts]) => {
    await fill(
      topic,
      texts.map((text, at) => schema('s', at + 1, { id: at + 1, schemaType, schema: text, ts })),
    );
    const { api } = await start(topic);
    const source = { schemaType, schema: SOURCES[schemaType] };
    expect((await api.lookup('s', source)).id).toBe(1);
    expect(await api.register('new', source)).toBe(1);
  });

  test('a subject whose stored schema breaks the rules of its format gets a corrected version', async () => {
    const proto = (imports: string) => ({
      schemaType: 'PROTOBUF' as const,
      schema: `syntax = "proto3"; ${imports} message M { google.protobuf.Timestamp at = 1; }`,
    });
    await fill('stuck', [schema('s', 1, { id: 1, ...proto('import "validate/validate.proto";') })]);
    expect(await (await start('stuck')).api.register('s', proto('import "google/protobuf/timestamp.proto";'))).toBe(2);
  });
});

test('restored cluster: the ids of all contexts jump once for each restore', async () => {
  await fill('restored', [schema('a', 1, { id: 7, ...record('A') })]);
  const described = await client.admin().describeCluster();
  using spy = vi.spyOn(Admin.prototype, 'describeCluster');
  const idAfter = async (restoreId: string, subject: string, name: string): Promise<number> => {
    spy.mockResolvedValue({ ...described, restoreId });
    return await (await start('restored')).api.register(subject, record(name));
  };
  expect(await idAfter('first', 'b', 'B')).toBe(1_000_008);
  expect(await idAfter('first', ':.shop:c', 'C')).toBe(1_000_008);
  expect(await idAfter('second', 'd', 'D')).toBe(2_000_009);
  const stored = await compacted('restored');
  expect(stored.get('{"keytype":"NOOP","subject":"__restore","magic":0}')).toBe('{"restoreId":"second"}');
});
