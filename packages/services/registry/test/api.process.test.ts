import { CONTENT_TYPE, type CompatibilityLevel, RegistryClient } from '@moldau/registry-client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Registry, startRegistry } from '../src/index.ts';
import { record, rejected } from './examples.ts';

let cluster: Cluster;
let registry: Registry;
let api: RegistryClient;

beforeAll(async () => {
  cluster = await startCluster();
  registry = await startRegistry({ client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0', version: '1.2.3' });
  api = new RegistryClient({ url: registry.url });
});
afterAll(async () => {
  await registry.close();
  await cluster.close();
});

async function send(line: string, body?: unknown, headers: Record<string, string> = { 'content-type': CONTENT_TYPE }) {
  const [method = '', path = ''] = line.split(' ');
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const response = await fetch(registry.url + path, { method, headers, ...(body !== undefined && { body: text }) });
  const answer = await response.text();
  const warning = response.headers.get('warning') ?? undefined;
  return {
    status: response.status,
    warning,
    type: response.headers.get('content-type'),
    json: answer && JSON.parse(answer),
  };
}

async function get(path: string): Promise<unknown> {
  return (await send(`GET ${path}`)).json;
}

describe('registry', () => {
  test('reads and rejections create no topic, and the first write creates a compacted one', async () => {
    const admin = cluster.client().admin();
    expect(await api.subjects()).toEqual([]);
    await expect(api.register('first', { schema: '{' })).rejects.toMatchObject(rejected(42201));
    expect(await get('/health')).toEqual({ status: 'ok' });
    expect(await admin.listTopics()).toEqual([]);
    expect(await api.register('first', { schema: '"string"' })).toBe(1);
    const [configs] = await admin.describeConfigs([{ type: 'topic', name: '_schemas' }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'cleanup.policy', value: 'compact' }));
  });

  test('one schema has one id in all subjects, whatever its layout', async () => {
    const schema = record('Same', 'a');
    const id = await api.register('same-1', schema);
    const spaced = { schema: JSON.stringify(JSON.parse(schema.schema), null, 2) };
    expect([await api.register('same-1', spaced), await api.register('same-2', spaced)]).toEqual([id, id]);
    expect(await api.versions('same-1')).toEqual([1]);
    const found = await api.lookup('same-2', spaced);
    expect(found).toMatchObject({ subject: 'same-2', version: 1, id, schemaType: 'AVRO' });
    expect(await api.versionsOfId(id)).toEqual([1, 2].map((each) => ({ subject: `same-${each}`, version: 1 })));
    expect(await get(`/schemas/ids/${id}/subjects?offset=1`)).toEqual(['same-2']);
    expect(await get(`/schemas/ids/${id}/schema`)).toEqual(JSON.parse(schema.schema));
    expect(await get('/subjects/same-1/versions/-1/schema')).toEqual(JSON.parse(schema.schema));
    expect(await get(`/schemas/ids/${id}?fetchMaxId=true`)).toMatchObject({ maxId: id });
    expect((await api.schemaByGuid(found.guid ?? '')).schema).toBe(found.schema);
    expect(await get(`/schemas/guids/${found.guid}/ids`)).toEqual([{ context: '.', id }]);
    await expect(api.lookup('same-1', record('Same', 'b'))).rejects.toMatchObject(rejected(40403));
  });

  test('normalize makes the order of keywords irrelevant, by parameter or by config', async () => {
    const one = { schemaType: 'JSON', schema: '{"type":"string","maxLength":3}' } as const;
    const other = { schemaType: 'JSON', schema: '{"maxLength":3,"type":"string"}' } as const;
    const id = await api.register('normal', one);
    await expect(api.lookup('normal', other)).rejects.toMatchObject(rejected(40403));
    expect(await api.register('normal', other, { normalize: true })).toBe(id);
    await api.setConfig({ normalize: true }, { subject: 'normal' });
    expect((await api.lookup('normal', other)).id).toBe(id);
  });

  // The versions are {a!} and {a}. Adding b! fails backward, and dropping a fails forward only for the first version.
  test.for<[CompatibilityLevel, boolean[]]>([
    ['NONE', [true, true, true, true]],
    ['BACKWARD', [false, true, true, true]],
    ['BACKWARD_TRANSITIVE', [false, true, false, true]],
    ['FORWARD', [true, true, true, true]],
    ['FORWARD_TRANSITIVE', [true, false, true, true]],
    ['FULL', [false, true, true, true]],
    ['FULL_TRANSITIVE', [false, false, false, true]],
  ])('the level %s selects the versions and the directions', async ([compatibilityLevel, expected]) => {
    const subject = `level-${compatibilityLevel}`;
    await api.register(subject, record('R', 'a!'));
    await api.register(subject, record('R', 'a', 'c'));
    await api.setConfig({ compatibilityLevel }, { subject });
    const schemas = [record('R', 'a', 'b!'), record('R', 'c'), record('R', 'a', 'c!'), record('R', 'a', 'd')];
    const checks = await Promise.all(schemas.map((each) => api.checkCompatibility(subject, each)));
    expect(checks.map(({ isCompatible }) => isCompatible)).toEqual(expected);
    expect(checks.map(({ messages }) => messages.length === 0)).toEqual(expected);
  });

  test('an incompatible schema is rejected with the version and the field', async () => {
    await api.register('strict', record('R', 'a'));
    await expect(api.register('strict', record('R', 'a', 'price!'))).rejects.toMatchObject({
      status: 409,
      errorCode: 40901,
      message: expect.stringMatching(/BACKWARD.*version 1.*price/),
    });
    const proto = { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message R {}' } as const;
    expect((await api.checkCompatibility('strict', proto, { version: 1 })).isCompatible).toBe(false);
    expect((await api.checkCompatibility('none', proto, { version: 'latest' })).isCompatible).toBe(true);
    expect((await send('POST /compatibility/subjects/strict/versions/1', proto)).json).toEqual({
      is_compatible: false,
    });
  });

  test('a soft delete hides a version and keeps its id, and a permanent one follows it', async () => {
    const subject = 'gone';
    const ids = [await api.register(subject, record('Gone', 'a')), await api.register(subject, record('Gone', 'b'))];
    await expect(api.deleteVersion(subject, 2, { permanent: true })).rejects.toMatchObject(rejected(40407));
    expect(await api.deleteVersion(subject, 'latest')).toBe(2);
    await expect(api.deleteVersion(subject, 2)).rejects.toMatchObject(rejected(40406));
    await expect(api.version(subject, 2)).rejects.toMatchObject(rejected(40402));
    expect(await api.version(subject, 2, { deleted: true })).toMatchObject({ deleted: true });
    expect(await api.versions(subject, { deletedOnly: true })).toEqual([2]);
    expect((await send(`GET /schemas/ids/${ids[1]}`)).status).toBe(200);
    expect(await api.register(subject, record('Gone', 'b'))).toBe(ids[1]);
    expect(await api.versions(subject)).toEqual([1, 3]);

    await api.setConfig({ compatibilityLevel: 'NONE' }, { subject });
    await expect(api.deleteSubject(subject, { permanent: true })).rejects.toMatchObject(rejected(40405));
    expect(await api.deleteSubject(subject)).toEqual([1, 3]);
    await expect(api.deleteSubject(subject)).rejects.toMatchObject(rejected(40404));
    expect(await get(`/config/${subject}`)).toEqual({ compatibilityLevel: 'NONE' });
    expect(await api.subjects({ subjectPrefix: subject })).toEqual([]);
    expect(await api.subjects({ subjectPrefix: subject, deletedOnly: true })).toEqual([subject]);
    expect(await api.deleteSubject(subject, { permanent: true })).toEqual([1, 3]);
    await expect(api.config({ subject, defaultToGlobal: false })).rejects.toMatchObject(rejected(40408));
    expect(await get(`/schemas/ids/${ids[0]}`)).toMatchObject({ error_code: 40403 });
    expect(await api.register(subject, record('Gone', 'a'))).toBeGreaterThan(Math.max(...ids));
  });

  test('a reference resolves through other references, and protects its target', async () => {
    const proto = (schema: string, ...names: string[]) => ({
      schemaType: 'PROTOBUF' as const,
      schema: `syntax = "proto3"; ${names.map((name) => `import "${name}";`).join('')} ${schema}`,
      references: names.map((name) => ({ name, subject: name, version: -1 })),
    });
    const line = proto('message Line { Money price = 1; }', 'shop/money.proto');
    await expect(api.register('line.proto', line)).rejects.toMatchObject(rejected(42201));
    await api.register('shop/money.proto', proto('message Money { int64 cents = 1; }'));
    const id = await api.register('line.proto', line);
    await api.register('order', proto('message Order { repeated Line lines = 1; }', 'line.proto'));
    expect((await api.schemaById(id)).references).toEqual([
      { name: 'shop/money.proto', subject: 'shop/money.proto', version: 1 },
    ]);
    expect(await api.referencedBy('shop/money.proto', 1)).toEqual([id]);
    const { schema } = (await send(`GET /schemas/ids/${id}?format=serialized`)).json;
    expect(Buffer.from(schema, 'base64').toString()).toContain('price');
    expect((await api.lookup('line.proto', { ...line, schema })).id).toBe(id);

    await expect(api.deleteSubject('line.proto')).rejects.toMatchObject(rejected(42206));
    await api.deleteSubject('order');
    await api.deleteVersion('line.proto', 1);
    await expect(api.deleteVersion('line.proto', 1, { permanent: true })).rejects.toMatchObject(rejected(42206));
    const late = {
      ...proto('message Late {}', 'line.proto'),
      references: [{ name: 'line.proto', subject: 'line.proto', version: 1 }],
    };
    await expect(api.register('late', late)).rejects.toMatchObject(rejected(42201));
  });

  test('a read-only subject gives known ids and accepts no change', async () => {
    const subject = ':.frozen:s';
    const id = await api.register(subject, record('R', 'a'));
    await api.setMode('READONLY', { subject: ':.frozen:' });
    expect(await api.register(subject, record('R', 'a'))).toBe(id);
    await expect(api.register(subject, record('R', 'b'))).rejects.toMatchObject(rejected(42205));
    await expect(api.deleteSubject(subject)).rejects.toMatchObject(rejected(42205));
    await expect(api.setConfig({ normalize: true }, { subject })).rejects.toMatchObject(rejected(42205));
    await expect(api.mode({ subject, defaultToGlobal: false })).rejects.toMatchObject(rejected(40409));
    await api.setMode('READWRITE', { subject });
    await api.register(subject, record('R', 'b'));
    await api.setMode('READONLY_OVERRIDE', { subject: ':.__GLOBAL:' });
    await expect(api.register(subject, record('R', 'c'))).rejects.toMatchObject(rejected(42205));
    await api.deleteMode({ subject: ':.__GLOBAL:' });
    expect((await send('DELETE /mode/:.frozen:?recursive=true')).json).toEqual({ mode: 'READONLY' });
    await expect(api.mode({ subject, defaultToGlobal: false })).rejects.toMatchObject(rejected(40409));
  });

  test('an import keeps ids, versions and texts, and later ids are higher', async () => {
    const [scope, subject] = [':.import:', ':.import:s'];
    const spaced = { schema: '{ "type": "long" }' };
    await expect(api.register(subject, spaced, { id: 70 })).rejects.toMatchObject(rejected(42205));
    await api.setMode('IMPORT', { subject: scope });
    await expect(api.register(subject, spaced)).rejects.toMatchObject(rejected(42205));
    for (let round = 0; round < 2; round++) await api.register(subject, spaced, { id: 70, version: 7 });
    await api.register(subject, record('R'), { id: 30, version: 3 });
    await expect(api.register(subject, record('S'), { id: 70, version: 8 })).rejects.toMatchObject(rejected(42205));
    await api.register(`${subject}2`, { ...spaced, references: [{ name: 'L', subject, version: 7 }] }, { id: 31 });
    await expect(api.register(subject, record('S'), { id: 71, version: 7 })).rejects.toMatchObject(rejected(42205));
    expect(await api.version(subject, 'latest')).toMatchObject({ id: 70, version: 7, ...spaced });
    await api.setMode('READWRITE', { subject: scope });
    expect(await api.register(subject, { schema: '"long"' })).toBe(70);
    await expect(api.register(subject, { schema: '"long"' }, { id: 5 })).rejects.toMatchObject(rejected(42207));
    await expect(api.register(subject, { schema: '"double"' }, { version: 9 })).rejects.toMatchObject(rejected(42201));
    expect(await api.register(subject, { schema: '"double"' }, { version: 8 })).toBe(71);
    await expect(api.setMode('IMPORT', { subject: scope })).rejects.toMatchObject(rejected(42205));
    await api.setMode('IMPORT', { subject: scope, force: true });
  });

  test('after the highest id of a context, a new schema is rejected', async () => {
    const [scope, subject] = [':.last:', ':.last:s'];
    await api.setMode('IMPORT', { subject: scope });
    await api.register(subject, record('R'), { id: 2 ** 31 - 2, version: 1 });
    await api.setMode('READWRITE', { subject: scope });
    expect(await api.register(`${subject}2`, record('S'))).toBe(2 ** 31 - 1);
    await expect(api.register(`${subject}3`, record('T'))).rejects.toMatchObject(rejected(42205));
  });

  test('a context has its own ids and references, by name or by path', async () => {
    const shop = new RegistryClient({ url: `${registry.url}/contexts/.shop` });
    expect(await shop.register('money', record('Money', 'cents'))).toBe(1);
    const price = { schema: '["null","Money"]', references: [{ name: 'Money', subject: 'money', version: 1 }] };
    expect(await api.register(':.shop:price', price)).toBe(2);
    expect(await shop.subjects()).toEqual([':.shop:money', ':.shop:price']);
    expect(await api.referencedBy(':.shop:money', 1)).toEqual([2]);
    const texts = [shop.schemaById(1), api.schemaById(1, { subject: 'money' }), api.schemaById(1)];
    expect((await Promise.all(texts)).map(({ schema }) => schema.includes('Money'))).toEqual([true, true, false]);
    expect(await api.subjects({ subjectPrefix: ':*:pri' })).toEqual([':.shop:price']);
    expect(await get('/contexts?contextPrefix=.sh')).toEqual(['.shop']);
    expect((await send('DELETE /contexts/.shop')).json).toMatchObject({ error_code: 42211 });
    for (const subject of ['price', 'money'])
      for (const permanent of [false, true]) await shop.deleteSubject(subject, { permanent });
    expect((await send('DELETE /contexts/.shop')).status).toBe(204);
    expect(await api.contexts()).not.toContain('.shop');
  });

  test('metadata and rules are kept, inherited, and merged with the config', async () => {
    const subject = 'contract';
    const ruleSet = { domainRules: [{ name: 'short', type: 'CEL', expr: 'size(message.a) < 9', disabled: false }] };
    const overrideMetadata = { properties: { owner: 'shop' } };
    await api.setConfig({ compatibilityGroup: 'major', overrideMetadata }, { subject });
    const first = await api.register(subject, {
      ...record('R', 'a'),
      metadata: { properties: { major: '1' } },
      ruleSet,
    });
    expect(await api.register(subject, record('R', 'a'))).toBe(first);
    await api.register(subject, record('R', 'b'));
    expect(await api.version(subject, 2)).toMatchObject({
      metadata: { properties: { major: '1', owner: 'shop' } },
      ruleSet,
    });
    await expect(api.register(subject, record('R', 'c!'))).rejects.toMatchObject(rejected(40901));
    await api.register(subject, { ...record('R', 'c!'), metadata: { properties: { major: '2' } } });
    await api.register(subject, { schema: '', metadata: { properties: { major: '2' }, sensitive: ['major'] } });
    expect(await api.version(subject, 'latest')).toMatchObject({ version: 4, ...record('R', 'c!') });
    expect((await api.latestWithMetadata(subject, { major: '1', owner: 'shop' })).version).toBe(2);
    expect(await get('/schemas?ruleType=CEL&latestOnly=true')).toMatchObject([{ subject, version: 4 }]);
  });

  test('an alias changes neither a stored version nor the context of an id', async () => {
    const id = await api.register('stored', record('Stored', 'a'));
    await api.register('stored-too', record('Stored', 'b'));
    for (const alias of ['stored-too', 'absent', ':.other:stored']) {
      await api.setConfig({ alias }, { subject: 'stored' });
      expect(await api.storedVersion('stored', 1)).toMatchObject({ subject: 'stored', id });
      await expect(api.storedVersion('stored', 2)).rejects.toMatchObject({ status: 404 });
    }
    await expect(api.setConfig({ alias: ':.other:x' })).rejects.toThrow('Only a subject can be an alias');
  });

  test('a config changes setting by setting, and an alias stands for its subject', async () => {
    expect((await send('PUT /config', { compatibility: 'full' })).json).toEqual({ compatibility: 'FULL' });
    await api.setConfig({ alias: 'first' }, { subject: 'nickname' });
    expect(await api.config({ subject: 'nickname' })).toEqual({ alias: 'first', compatibilityLevel: 'FULL' });
    expect(await api.version('nickname', 1)).toMatchObject({ subject: 'first' });
    await send('PUT /config/nickname', { alias: null, normalize: true });
    expect(await get('/config/nickname')).toMatchObject({ normalize: true, compatibilityLevel: 'FULL' });
    expect(await api.config({ subject: 'nickname', defaultToGlobal: false })).toEqual({ normalize: true });
    expect((await send('DELETE /config')).json).toEqual({ compatibilityLevel: 'FULL' });
    expect(await api.config()).toEqual({ compatibilityLevel: 'BACKWARD' });
  });

  test.for(['__proto__', '.', '..', 'a/b', '%2F', 'a b?c#d', 'ü€😀', 'a:b', 'versions', "<i>'"])(
    '%s is only a name',
    async (subject) => {
      await api.register(subject, { schema: '"int"' });
      await api.setConfig({ compatibilityLevel: 'NONE' }, { subject });
      expect(await api.version(subject, 1)).toMatchObject({ subject });
      expect(await api.subjects({ subjectPrefix: subject })).toContain(subject);
      expect(await api.config()).toEqual({ compatibilityLevel: 'BACKWARD' });
      expect(await api.deleteSubject(subject)).toEqual([1]);
    },
  );

  test.for<[string, unknown, number]>([
    ['GET /subjects/none/versions', undefined, 40401],
    ['GET /subjects/first/versions/9', undefined, 40402],
    ['GET /subjects/first/versions/0', undefined, 42202],
    ['GET /subjects/first/versions/99999999999', undefined, 42202],
    ['GET /schemas/ids/x', undefined, 40403],
    ['GET /subjects?limit=many', undefined, 400],
    ['GET /nothing', undefined, 404],
    ['PUT /subjects', {}, 405],
    ['PUT /config', { compatibility: 'SIDEWAYS' }, 42203],
    ['PUT /config', {}, 42203],
    ['PUT /mode', { mode: 7 }, 42204],
    ['DELETE /config/none', undefined, 40401],
    ['POST /subjects/s/versions', '{"schema":', 400],
    ['POST /subjects/s/versions', [], 400],
    ['POST /subjects/s/versions', {}, 42201],
    ['POST /subjects/s/versions', { schema: { type: 'int' } }, 42201],
    ['POST /subjects/s/versions', { schema: '"int"', schemaType: 'XML' }, 42201],
    ['POST /subjects/s/versions', { schema: '['.repeat(100_000) }, 42201],
    ['POST /subjects/s/versions', { schema: '"int"', references: [{}] }, 400],
    ['POST /subjects/s/versions', { schema: '"int"', metadata: { tags: { a: 1 } } }, 400],
    ['POST /subjects/s/versions', { schema: '"int"', ruleSet: { domainRules: [{}] } }, 42210],
    ['POST /subjects/s/versions', { schema: '"int"', ruleSet: { domainRules: [{ name: 'r', kind: 'NOPE' }] } }, 400],
    ['POST /subjects/s/versions', { schema: '"int"', ruleSet: { enableAt: 'NOPE' } }, 400],
    ['PUT /config/s', { defaultRuleSet: { domainRules: [{ name: 'r', mode: 'NOPE' }] } }, 400],
    ['POST /subjects/first/versions/1/tags', {}, 42205],
    ['POST /associations', {}, 42205],
    ['POST /subjects/a%00b/versions', { schema: '"int"' }, 42208],
    ['POST /subjects/a%20/versions', { schema: '"int"' }, 42208],
    ['POST /subjects/:.context:/versions', { schema: '"int"' }, 42208],
    ['POST /compatibility/subjects/first/versions/9', { schema: '"int"' }, 40402],
  ])('%s is rejected with its code (%#)', async ([line, body, code]) => {
    expect(await send(line, body)).toEqual({
      status: Number(String(code).slice(0, 3)),
      type: CONTENT_TYPE,
      json: { error_code: code, message: expect.any(String) },
    });
  });

  test('the headers select the media type', async () => {
    const accept = 'text/html, application/json;q=0.5, application/vnd.schemaregistry+json;q=0.9';
    expect((await send('GET /', undefined, { accept })).type).toBe('application/vnd.schemaregistry+json');
    expect((await send('GET /', undefined, { accept: 'text/html' })).status).toBe(406);
    const post = async (type: string) =>
      (await send('POST /subjects/first', { schema: '"string"' }, { 'content-type': type })).status;
    expect(
      await Promise.all(['application/json; charset=utf-8', 'application/octet-stream', 'text/plain'].map(post)),
    ).toEqual([200, 200, 415]);
  });

  test('it describes itself', async () => {
    const { clusterId } = await cluster.client().admin().describeCluster();
    expect(await get('/v1/metadata/id')).toMatchObject({ scope: { clusters: { 'kafka-cluster': clusterId } } });
    expect(await get('/v1/metadata/version')).toMatchObject({ version: '1.2.3' });
    expect(await get('/v1/metadata/deployment')).toEqual({ attributes: [] });
    expect(await api.schemaTypes()).toEqual(['AVRO', 'JSON', 'PROTOBUF']);
    expect(await api.subjects({ offset: 1, limit: 2 })).toEqual((await api.subjects()).slice(1, 3));
    const metrics = await (await fetch(`${registry.url}/metrics`)).text();
    expect(metrics).toContain(`\nmoldau_registry_subjects ${(await api.subjects({ deleted: true })).length}\n`);
  });
});

describe("registry beside Confluent's", () => {
  const register = async (subject: string, body: object) =>
    (await send(`POST /subjects/${subject}/versions`, body)).json;
  const openObject = (...names: string[]) => ({
    schemaType: 'JSON',
    schema: JSON.stringify({
      type: 'object',
      properties: Object.fromEntries(names.map((name) => [name, { type: 'string' }])),
    }),
  });

  test('compatibilityPolicy LENIENT lets an open object grow', async () => {
    await register('lenient', openObject('a'));
    expect(await register('lenient', openObject('a', 'b'))).toMatchObject({ error_code: 40901 });
    await send('PUT /config/lenient', { compatibilityPolicy: 'lenient' });
    expect(await register('lenient', openObject('a', 'b'))).toMatchObject({ version: 2 });
  });

  test('validateFields keeps reserved names free and reserved, at any level', async () => {
    const reserving = (names: string) => ({ metadata: { properties: { 'confluent:reserved': names } } });
    await send('PUT /config/reserved', { validateFields: true, compatibility: 'NONE' });
    await register('reserved', { ...record('R', 'a'), ...reserving('x, b') });
    for (const body of [record('R', 'a', 'b'), openObject('b'), { ...record('R', 'a'), ...reserving('x') }])
      expect(await register('reserved', body)).toEqual({ error_code: 40901, message: expect.stringContaining('"b"') });
    expect(await register('reserved', openObject('$$a'))).toMatchObject({ error_code: 42201 });
    await send('PUT /config/reserved', { validateFields: false });
    expect(await register('reserved', record('R', 'a', 'b'))).toMatchObject({ version: 2 });
  });

  test('without validateNewSchemas a wrong default is stored, and is found again with it', async () => {
    const schema = '{"type": "record", "name": "R", "fields": [{"name": "a", "type": "int", "default": null}]}';
    expect(await register('lax', { schema })).toMatchObject({ error_code: 42201 });
    for (const validateNewSchemas of [false, true]) {
      await send('PUT /config/lax', { validateNewSchemas });
      expect(await register('lax', { schema })).toMatchObject({ version: 1 });
    }
  });

  test('version -1 and confluent:version make an old schema the latest again', async () => {
    const numbered = (version: number) => ({ metadata: { properties: { 'confluent:version': String(version) } } });
    const [old, next] = [record('Again', 'a'), record('Again', 'b')];
    await register('again', old);
    await register('again', next);
    for (let round = 0; round < 2; round++)
      expect(await register('again', { ...old, version: -1 })).toMatchObject({ version: 3, ...numbered(3) });
    expect(await register('again', old)).toMatchObject({ version: 1 });
    for (const version of [2, 4, 4])
      expect(await register('again', { ...next, ...numbered(version) })).toMatchObject({ version });
    expect(await register('again', record('Again', 'c'))).toMatchObject(numbered(5));
  });

  test('latest is never a deleted version, and the settings go with the last version', async () => {
    const subject = 'last';
    for (const field of ['a', 'b']) await register(subject, record('R', field));
    await api.setConfig({ normalize: true }, { subject });
    await api.deleteVersion(subject, 2);
    expect(await get('/subjects/last/versions/latest?deleted=true')).toMatchObject({ version: 1 });
    expect(await get('/subjects/last/versions?deletedAsNegative=true')).toEqual([1, -2]);
    expect((await send('DELETE /subjects/last/versions/latest?permanent=true')).json).toMatchObject({
      error_code: 40407,
    });
    // The client names the version by its number.
    expect(await api.version(subject, 'latest', { deleted: true })).toMatchObject({ version: 2 });
    expect(await api.deleteVersion(subject, 'latest', { permanent: true })).toBe(2);
    expect(await get('/config/last')).toMatchObject({ compatibilityLevel: 'BACKWARD' });
    for (const permanent of [false, true]) await api.deleteVersion(subject, 1, { permanent });
    expect(await get('/config/last')).toMatchObject({ error_code: 40408 });
  });

  test("a subject without its context is searched in the others, but not for Moldau's client", async () => {
    const [subject, schema] = [':.far:away', record('Away')];
    await register(subject, schema);
    expect(await get('/subjects/away/versions/latest')).toMatchObject({ subject });
    expect((await send('POST /subjects/away', schema)).json).toMatchObject({ subject });
    expect(await get('/subjects/:.near:away/versions/1')).toMatchObject({ error_code: 40401 });
    await expect(api.version('away', 1)).rejects.toMatchObject(rejected(40401));
    await expect(api.lookup('away', schema)).rejects.toMatchObject(rejected(40401));
  });

  const inner = { type: 'enum', name: 'E', symbols: ['A'] };
  const outer = (type: unknown) => JSON.stringify({ type: 'record', name: 'R', fields: [{ name: 'e', type }] });
  async function referring(context: string): Promise<number> {
    await api.register(`${context}in`, { schema: JSON.stringify(inner) });
    return await api.register(`${context}out`, {
      schema: outer('E'),
      references: [{ name: 'E', subject: 'in', version: 1 }],
    });
  }

  test('references can be written out or qualified, and an id names its place', async () => {
    const [id, subject] = [await referring(':.formats:'), ':.formats:out'];
    expect(await get(`/subjects/${subject}/versions/1?format=resolved`)).toMatchObject({ schema: outer(inner) });
    expect(await get(`/schemas/ids/${id}?subject=${subject}&referenceFormat=qualified`)).toMatchObject({
      subject,
      version: 1,
      references: [{ subject: ':.formats:in' }],
    });
    await api.setConfig({ alias: 'out' }, { subject: ':.formats:nick' });
    expect(await get('/schemas?subjectPrefix=:.formats:ni&aliases=true')).toMatchObject([
      { subject, aliases: [':.formats:nick'] },
    ]);
  });

  test("an Avro schema is found with its references written out, as Java's generated classes send it", async () => {
    const id = await referring(':.inline:');
    expect((await api.lookup(':.inline:out', { schema: outer(inner) })).id).toBe(id);
    expect(await api.register(':.inline:out', { schema: outer(inner) })).toBe(id);
    expect(await api.register(':.inline:out', { schema: outer({ ...inner, symbols: ['A', 'B'] }) })).toBe(id + 1);
  });

  test('a soft-deleted version that is referenced stays when its schema is registered again', async () => {
    await referring(':.kept:');
    for (const subject of [':.kept:out', ':.kept:in']) await api.deleteSubject(subject);
    await api.register(':.kept:in', { schema: JSON.stringify(inner) });
    expect(await api.versions(':.kept:in', { deleted: true })).toEqual([1, 2]);
  });

  test.for<[string, (field: string, tags: string) => string]>([
    [
      'AVRO',
      (field, tags) =>
        `{"type":"record","name":"R","fields":[{"name":"${field}","type":"int","confluent:tags":${tags}}]}`,
    ],
    ['JSON', (field, tags) => `{"properties":{"${field}":{"oneOf":[{"confluent:tags":${tags}}]}}}`],
    [
      'PROTOBUF',
      (field, tags) => `message R { optional int32 ${field} = 1 [(confluent.field_meta) = { tags: ${tags} }]; }`,
    ],
  ])('with propagateSchemaTags no field of %s loses a tag', async ([schemaType, text]) => {
    const subject = `tagged-${schemaType}`;
    await api.setConfig({ compatibilityLevel: 'NONE' }, { subject });
    const add = (schema: string, propagateSchemaTags = true) =>
      register(subject, { schemaType, schema, propagateSchemaTags });
    await add(text('card', '["PII"]'));
    expect(await add(text('card', '[]'))).toEqual({
      error_code: 42201,
      message: expect.stringContaining('card" would lose the tag "PII"'),
    });
    expect(await add(text('card', '["PCI","PII"]'))).toMatchObject({ version: 2 });
    expect(await add(text('card', '["PCI"]'), false)).toMatchObject({ version: 3 });
    expect(await add(text('other', '[]'))).toMatchObject({ version: 4 });
  });

  test('a soft-deleted version is replaced when its schema is registered again', async () => {
    await register('back', record('Back'));
    await api.deleteSubject('back');
    await register('back', record('Back'));
    expect(await get('/subjects/back/versions?deleted=true')).toEqual([2]);
  });

  test('an import overwrites a version', async () => {
    const subject = ':.over:s';
    await api.setMode('IMPORT', { subject });
    for (const id of [9, 5]) await api.register(subject, record(`R${id}`), { id, version: 1 });
    expect(await api.version(subject, 1)).toMatchObject({ id: 5 });
  });

  test('a verbose check of an invalid schema is an answer', async () => {
    expect(
      (await send('POST /compatibility/subjects/first/versions/latest?verbose=true', { schema: '{' })).json,
    ).toEqual({
      is_compatible: false,
      messages: [expect.stringContaining('not valid')],
    });
    await expect(api.checkCompatibility('first', { schema: '{' })).rejects.toMatchObject(rejected(42201));
  });

  test.for<[string, object | undefined, string | undefined]>([
    [
      'POST /subjects/idle/versions?normalize=true',
      { schema: '"int"', subject: 'x', propagateSchemaTags: false },
      undefined,
    ],
    ['POST /subjects/idle/versions', { schema: '"int"', propagateTags: true }, 'propagateTags'],
    ['GET /subjects/idle/versions/1?findTags=PII', undefined, 'findTags'],
    ['GET /subjects/idle/versions/1?format=ignore_extensions', undefined, 'format'],
    ['GET /subjects?deleted=true&deletedOnly=true&aliases=false', undefined, undefined],
    ['GET /subjects?%0A%E2%82%AC=1', undefined, 'parameter'],
    ['PUT /config/idle', { normalize: true, compatability: 'FULL' }, 'compatability'],
    ['PUT /config/idle', { compatibilityPolicy: 'LAX' }, 'compatibilityPolicy'],
    ['PUT /config/idle', { validateRules: true }, 'validateRules'],
  ])('%s warns of what has no effect (%#)', async ([line, body, name]) => {
    expect(await send(line, body)).toMatchObject({ status: 200, warning: name && expect.stringContaining(name) });
  });
});
