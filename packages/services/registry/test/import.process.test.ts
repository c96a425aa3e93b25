import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { RegistryClient } from '@moldau/registry-client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { endImport, SchemaImport, startRegistry } from '../src/index.ts';
import { record, rejected } from './examples.ts';

const USER = {
  schema: '{"type":"record","name":"User","fields":[{"name":"part","type":"Part"}]}',
  references: [{ name: 'Part', subject: 'z-part', version: 1 }],
};

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());

async function start(topic: string): Promise<RegistryClient> {
  const registry = await startRegistry({ client: { bootstrap: cluster.bootstrap }, listen: '127.0.0.1:0', topic });
  onTestFinished(() => registry.close());
  return new RegistryClient({ url: registry.url });
}

/** Serves versions as an older registry does: no contexts, no `deleted`, and short pages or none. */
async function olderRegistry(versions: readonly object[], hasPages: boolean): Promise<RegistryClient> {
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    const offset = Number(searchParams.get('offset'));
    if (pathname === '/schemas') response.end(JSON.stringify(hasPages ? versions.slice(offset, offset + 3) : versions));
    else response.writeHead(404).end('{"error_code":404}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return new RegistryClient({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
}

async function versionsIn(registry: RegistryClient): Promise<object[]> {
  return (await registry.schemas({ subjectPrefix: ':*:', deleted: true })).map((each) => ({ ...each, ts: 0 }));
}

function reservation(id: number) {
  return { ...record('Reserved'), subject: 'reserved', id, version: id };
}

async function round(schemas: SchemaImport): Promise<string[]> {
  return (await schemas.copy(async () => true, {})).map(({ severity, message }) => `${severity} ${message}`);
}

test('schema import: follows versions, references, contexts, deletes and configs, and reads little when idle', async () => {
  const [source, target] = await Promise.all([start('from'), start('to')]);
  const schemas = new SchemaImport({ source, target });
  const expectCopied = async (): Promise<void> => {
    expect(await round(schemas)).toEqual([]);
    expect(await versionsIn(target)).toEqual(await versionsIn(source));
  };
  await source.register('z-part', record('Part'));
  await source.register('a-user', USER);
  await source.register(':.shop:p', { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message P {}' });
  await source.register('json', { schemaType: 'JSON', schema: '{}', metadata: { properties: { owner: 'ann' } } });
  for (const subject of ['a-user', 'z-part']) await source.deleteSubject(subject);
  await source.setConfig({ compatibilityLevel: 'FULL' });
  await source.setConfig({ compatibilityLevel: 'NONE' }, { subject: 'json' });
  await schemas.copy(async () => false, {});
  expect(await target.mode()).toBe('READWRITE');
  await expectCopied();
  for (const subject of [undefined, 'json', ':.shop:p'])
    expect(await target.config({ subject })).toEqual(await source.config({ subject }));
  await expect(target.register('new', record('New'))).rejects.toMatchObject(rejected(42205));

  await expectCopied();
  const [lists, configs] = [vi.spyOn(source, 'schemasOfAnyType'), vi.spyOn(source, 'config')];
  await round(schemas);
  expect(lists.mock.calls.map(([query]) => query?.limit)).toEqual([1, 2, 2, 1, 2, 2]);
  expect(configs).not.toHaveBeenCalled();

  // Neither of these changes the highest id.
  await source.register('middle', record('Part'));
  await expectCopied();
  expect(await target.register('middle', record('Part'))).toBe(1);
  await source.deleteConfig({ subject: 'json' });
  await source.deleteSubject('json');
  await expectCopied();
  expect(await target.config({ subject: 'json' })).toEqual({ compatibilityLevel: 'FULL' });
  await endImport(target, async (highestId) => reservation(highestId + 100), {});
  expect(await target.reserveIds(50)).toBe(103);
  await expect(target.reserveIds(2 ** 31)).rejects.toThrow('highestId');
  for (const subject of ['new', ':.later:new']) expect(await target.register(subject, record('New'))).toBe(104);
});

test("schema import: a registry without reserved ids, such as Confluent's, skips them by a deleted version", async () => {
  const [source, target] = await Promise.all([start('with-route'), start('without-route')]);
  const subjects = ['a', ':.shop:a'];
  for (const subject of subjects) await source.register(subject, record('A'));
  await round(new SchemaImport({ source, target }));
  vi.spyOn(target, 'reserveIds').mockImplementation(() => target.schemaById(999).then(() => 0));
  for (const _ of [1, 2]) await endImport(target, async () => reservation(100), {});
  expect(await target.subjects({ subjectPrefix: ':*:' })).toEqual(subjects.toSorted());
  for (const subject of subjects) expect(await target.register(`${subject}b`, record('B'))).toBe(101);
});

test('schema import: a subject that becomes hidden between two lists is not deleted', async () => {
  const [source, target] = await Promise.all([start('hiding'), start('keeping')]);
  await source.register('part', record('Part'));
  await round(new SchemaImport({ source, target }));
  const list = source.schemasOfAnyType.bind(source);
  let isHidden = false;
  vi.spyOn(source, 'schemasOfAnyType').mockImplementation(async (query) => {
    isHidden ||= query?.deleted === false;
    return isHidden ? [] : await list(query);
  });
  await round(new SchemaImport({ source, target }));
  expect(await target.schemas()).toMatchObject([{ subject: 'part' }]);
});

test.for([true, false])('schema import: what is refused holds up nothing else; pages: %s', async (hasPages) => {
  const versions = [
    { subject: 'a-user', id: 5, ...USER },
    { subject: 'alias', id: 6, ...record('Alias') },
    { subject: 'broken', id: 7, schema: '{' },
    { subject: 'own', id: 8, ...record('Other') },
    { subject: 'plugin', id: 9, schemaType: 'XML', schema: '<a/>' },
    { subject: 'z-part', id: 1, ...record('Part') },
    { subject: 'zz', id: 10, schema: '{ "type": "string" }' },
  ].map((each) => ({ ...each, version: 1 }));
  const target = await start(`refusing-${hasPages}`);
  const schemas = new SchemaImport({ source: await olderRegistry(versions, hasPages), target });
  await target.register('own', record('Own'));
  await target.setConfig({ alias: 'own' }, { subject: 'alias' });
  expect(await schemas.compare({})).toHaveLength(4);
  const reasons = [
    '1,.*means another schema',
    '5,.*references',
    '6,.*is an alias',
    '7,',
    '8,.*has the id 1',
    '9,.*plugin',
  ];
  expect((await round(schemas)).sort()).toEqual(reasons.map((each) => expect.stringMatching(`^loss schema ${each}`)));
  expect(await versionsIn(target)).toMatchObject([{ id: 1, ...record('Own') }, { id: 10 }]);

  for (const permanent of [false, true]) await target.deleteSubject('own', { permanent });
  await target.setMode('READWRITE');
  expect((await round(schemas))[0]).toContain('has its own mode READWRITE');
  await target.deleteMode();
  expect(await round(schemas)).toHaveLength(2);
});
