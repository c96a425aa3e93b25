import { startRegistry } from '@moldau/registry';
import {
  frame,
  RegistryClient,
  readMessageIndexes,
  SCHEMA_TYPES,
  type SchemaType,
  unframe,
  unframeGuid,
} from '@moldau/registry-client';
import { SchemaCache } from '@moldau/schemas';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, type TestContext, test } from 'vitest';
import { until } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';
import { EXAMPLES, ORDER } from './registry/examples.ts';
import { type ClientName, installRegistryClients } from './registry/install.ts';

/* Each client registers schemas with a reference and serializes a value. Each other one reads it by the id alone. */

type Party = ClientName | 'moldau';

const CLIENTS: readonly ClientName[] = ['confluent-js', 'kafkajs', 'confluent-python', 'confluent-java'];
const PARTIES: readonly Party[] = [...CLIENTS, 'moldau'];
/** Confluent's Java serializers for the other formats are not on Maven Central. */
const speaks = (party: Party, type: SchemaType): boolean => party !== 'confluent-java' || type === 'AVRO';
const PAIRS = SCHEMA_TYPES.flatMap((type) => {
  const parties = PARTIES.filter((party) => speaks(party, type));
  // The Protobuf of KafkaJS has its own test.
  const readers = (writer: Party) => (type === 'PROTOBUF' && writer === 'kafkajs' ? [writer] : parties);
  return parties.flatMap((writer) => readers(writer).map((reader) => [type, writer, reader] as const));
});

const commands = await installRegistryClients();
const resources = new AsyncDisposableStack();
const programs = new Map<ClientName, { readonly process: ClientProcess; readonly answers: string[] }>();
const written = new Map<string, string>();
let registry: RegistryClient;

beforeAll(async () => {
  const { bootstrap } = resources.use(await startCluster());
  const { url } = resources.use(await startRegistry({ client: { bootstrap }, listen: '127.0.0.1:0' }));
  registry = new RegistryClient({ url });
  for (const name of CLIENTS) {
    const command = commands[name];
    if (typeof command === 'string') continue;
    const answers: string[] = [];
    const process = new ClientProcess(command, [url], (line) => answers.push(line));
    resources.defer(() => process.kill());
    programs.set(name, { process, answers });
  }
});
afterAll(() => resources.disposeAsync());

/** Sends one request as a line of JSON, and returns its result. Skips the test if the client is not installed. */
async function ask<T>(context: TestContext, name: ClientName, request: object): Promise<T> {
  const { process, answers } = programs.get(name) ?? context.skip(String(commands[name]));
  process.write(`${JSON.stringify(request)}\n`);
  await until(`${name} answers`, () => {
    process.mustLive();
    return answers.length > 0;
  });
  const { result, error } = JSON.parse(answers.shift() ?? '');
  if (error !== undefined) throw new Error(`${name}: ${error}`);
  return result;
}

async function write(context: TestContext, writer: Party, type: SchemaType, topic: string): Promise<string> {
  const example = EXAMPLES[type];
  if (writer !== 'moldau')
    return await ask(context, writer, { operation: 'write', type, topic, value: ORDER, ...example });
  await registry.register(`${topic}-part`, { schemaType: type, schema: example.part.schema });
  const references = [{ name: example.part.name, subject: `${topic}-part`, version: 1 }];
  const id = await registry.register(`${topic}-value`, { schemaType: type, schema: example.schema, references });
  const payload = (await new SchemaCache(registry).get(id)).encode(ORDER);
  return Buffer.from(frame(id, payload, type === 'PROTOBUF' ? [0] : undefined)).toString('hex');
}

async function decode(key: number | string, payload: Uint8Array): Promise<unknown> {
  const schema = await new SchemaCache(registry).get(key);
  const message = schema.type === 'PROTOBUF' ? readMessageIndexes(payload) : { payload, messageIndexes: undefined };
  return schema.decode(message.payload, message.messageIndexes);
}

test.for(PAIRS)('registry clients: %s of %s is read by %s', async ([type, writer, reader], context) => {
  const topic = `${writer}-${type}`;
  const hex = written.get(topic) ?? (await write(context, writer, type, topic));
  written.set(topic, hex);
  const { id, payload } = unframe(Buffer.from(hex, 'hex')) ?? expect.unreachable('no frame');
  const { descriptors } = EXAMPLES[type];
  const read = () =>
    reader === 'moldau'
      ? decode(id, payload)
      : ask(context, reader, { operation: 'read', type, topic, hex, descriptors });
  expect(await read()).toEqual(ORDER);
});

test.for(SCHEMA_TYPES)(
  'registry clients: %s with a guid in a header is read by Python and by Moldau',
  async (type, context) => {
    const request = { operation: 'guid', type, topic: `guid-${type}`, value: ORDER, ...EXAMPLES[type] };
    const { hex, header, value } = await ask<{ hex: string; header: string; value: unknown }>(
      context,
      'confluent-python',
      request,
    );
    const { guid, payload } = unframeGuid(Buffer.from(header, 'hex')) ?? expect.unreachable('no guid');
    expect([value, await decode(guid, Buffer.concat([payload, Buffer.from(hex, 'hex')]))]).toEqual([ORDER, ORDER]);
  },
);

test.for(CLIENTS)('registry clients: %s manages a subject', async (name, context) => {
  const schemas = ['int', 'string'].map((type) =>
    JSON.stringify({ type: 'record', name: 'R', namespace: 'shop', fields: [{ name: 'a', type }] }),
  );
  const result = await ask(context, name, { operation: 'manage', subject: `${name}-managed`, schemas });
  const all = { rejection: 40901, level: 'FULL', isCompatible: false, isListed: true, versions: [1], deleted: [1] };
  // The client of KafkaJS has fewer calls, and reports only the status.
  expect(result).toEqual({ isFound: true, ...(name === 'kafkajs' ? { status: 409 } : all) });
});

test('registry clients: kafkajs writes Protobuf without the message indexes that all others expect', async (context) => {
  const hex = await write(context, 'kafkajs', 'PROTOBUF', 'bare');
  const { id, payload } = unframe(Buffer.from(hex, 'hex')) ?? expect.unreachable('no frame');
  expect((await new SchemaCache(registry).get(id)).decode(payload)).toEqual(ORDER);
});
