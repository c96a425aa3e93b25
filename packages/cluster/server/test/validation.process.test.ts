import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import {
  concatBytes,
  present,
  type RecordsVerdict,
  type RecordValidator,
  type SchemaRules,
  utf8Encode,
} from '@moldau/base';
import { pinoLogger, systemClock } from '@moldau/host';
import { frame, type SchemaDefinition } from '@moldau/registry-client';
import { readSettings } from '@moldau/settings';
import { afterAll, describe, expect, test } from 'vitest';
import { recordValidator } from '../src/validation-settings.ts';
import { AUTHORITY, LOOPBACK, OpenSsl } from './tls/openssl.ts';

/* The validator of a broker with its real threads, against a registry that the test controls. */

const URL_SETTING = 'confluent.schema.registry.url';
const VALUES: SchemaRules = { key: undefined, value: 'topic' };
const NUMBER: SchemaDefinition = { schemaType: 'JSON', schema: '{"type":"number"}' };
const VALID: RecordsVerdict = { errors: [], undecided: undefined };
const WAIT = { timeout: 60_000 };
const openssl = new OpenSsl();
const closers: (() => unknown)[] = [];
afterAll(() => Promise.all(closers.map((close) => close())));

/** Each subject has one version. */
class Registry {
  readonly versions = new Map<string, SchemaDefinition & { readonly id: number }>();
  readonly aliases = new Map<string, string>();
  readonly requests: IncomingMessage[] = [];
  state: 'up' | 'failing' | 'silent' = 'up';

  readonly handle = (request: IncomingMessage, response: ServerResponse): void => {
    this.requests.push(request);
    if (this.state === 'silent') return;
    const [, first, subject = '', id] = (request.url ?? '').split('/');
    const listed = [...this.versions].flatMap(([subject, each]) =>
      each.id === Number(id) ? { subject, version: 1 } : [],
    );
    const all = [...this.versions].map(([subject, each]) => ({ ...each, subject, version: 1 }));
    const named = this.aliases.get(subject) ?? subject;
    const found = first === 'subjects' ? all.find((each) => each.subject === named) : undefined;
    const body = first?.startsWith('schemas?') ? all : (found ?? (listed.length > 0 ? listed : undefined));
    response.statusCode = this.state === 'failing' ? 503 : body === undefined ? 404 : 200;
    response.end(
      JSON.stringify(response.statusCode === 200 ? body : { error_code: response.statusCode * 100 + 3, message: 'no' }),
    );
  };
}

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  closers.push(() => server.close().closeAllConnections());
  return `127.0.0.1:${Object(server.address()).port}`;
}

const logger = pinoLogger({ level: 'error', write: () => undefined });
/** Time passes only when a test says so. */
let nowMs = 0;
const clock = { nowMs: () => nowMs, wallMs: () => systemClock.wallMs() };

/** Only reads the settings: no address is contacted before the first record. */
function validatorOf(...sets: string[]): RecordValidator {
  const validator = present(
    recordValidator(readSettings({ env: {}, sets }).settings, { clock, logger }),
    'a validator',
  );
  closers.push(() => validator.close());
  return validator;
}

const registry = new Registry();
const url = `http://${await listen(createServer(registry.handle))}`;
const shared = validatorOf(`${URL_SETTING}=${url}`);

function json(id: number, value: unknown): Uint8Array {
  return frame(id, utf8Encode(JSON.stringify(value)));
}

function validate(
  topic: string,
  values: readonly Uint8Array[],
  { rules = VALUES, by = shared, errorsMax = 1000 } = {},
): Promise<RecordsVerdict> {
  let end = 0;
  const fields = values.flatMap(({ length }, index) => {
    end += length;
    return [index, rules.key === undefined ? 0 : 1, end - length, end];
  });
  const bytes = concatBytes(values);
  return by.validate({ topic, rules, bytes, fields: Int32Array.from(fields), errorsMax, deadlineMs: Infinity });
}

async function reasons(...given: Parameters<typeof validate>): Promise<Record<number, string>> {
  const { errors, undecided } = await validate(...given);
  expect(undecided).toBeUndefined();
  return Object.fromEntries(errors.map(({ index, message }) => [index, message]));
}

describe('validator', () => {
  test('names each record whose frame, id, subject or payload is wrong', async () => {
    const schema = '{"type":"object","properties":{"lines":{"type":"array","items":{"$ref":"line.json"}}}}';
    const references = [{ name: 'line.json', subject: 'line', version: 1 }];
    registry.versions.set('line', { id: 1, ...NUMBER });
    registry.versions.set('orders-value', { id: 2, schemaType: 'JSON', schema, references });
    registry.versions.set('broken', { id: 3, schemaType: 'AVRO', schema: '{"type":"nothing"}' });
    const values = [json(2, { lines: [1] }), utf8Encode('{}'), json(99, {}), json(1, 5), json(2, { lines: [1, 'x'] })];
    expect(await reasons('orders', [...values, frame(2, utf8Encode('{')), json(3, 1), new Uint8Array(0)])).toEqual({
      1: expect.stringContaining('the value does not begin with a schema id'),
      2: 'the value has the schema id 99, which is not registered',
      3: 'the value has the schema id 1, which is not registered under the subject orders-value',
      4: expect.stringContaining('the value does not fit schema 2: $.lines[1]: '),
      5: expect.stringContaining('the value does not fit schema 2: $: '),
      6: expect.stringContaining('the value has the schema id 3, which is unusable'),
      7: expect.stringContaining('the value does not begin with a schema id'),
    });
  });

  test('an alias changes neither the schema of an id nor what it references', async () => {
    const references = [{ name: 'part.json', subject: 'part', version: 1 }];
    registry.versions.set('part', { id: 171, ...NUMBER });
    registry.versions.set('aliased-value', { id: 172, schemaType: 'JSON', schema: '{"$ref":"part.json"}', references });
    registry.versions.set('anything', { id: 173, schemaType: 'JSON', schema: '{}' });
    registry.aliases.set('part', 'anything').set('aliased-value', 'anything');
    expect(await reasons('aliased', [json(172, 1), json(172, 'x')])).toEqual({
      1: expect.stringContaining('the value does not fit schema 172'),
    });
  });

  test('reads Avro and Protobuf, with the subjects of each strategy', async () => {
    const avro = '{"type":"record","name":"shop.Item","fields":[{"name":"name","type":"string"}]}';
    const proto = 'syntax = "proto3"; package shop; message A { string a = 1; } message B { string b = 1; }';
    registry.versions.set('shop.Item', { id: 11, schema: avro });
    registry.versions.set('mixed-shop.B', { id: 12, schemaType: 'PROTOBUF', schema: proto });
    const items = [frame(11, Uint8Array.of(2, 97)), frame(11, Uint8Array.of(8, 97))];
    expect(await reasons('mixed', items, { rules: { key: 'record', value: undefined } })).toEqual({
      1: expect.stringContaining('the key does not fit schema 11: $.name'),
    });
    const message = Uint8Array.of(10, 1, 97);
    const messages = [
      frame(12, message, [1]),
      frame(12, message, [0]),
      frame(12, message.slice(0, 2), [1]),
      frame(12, message, [7]),
      frame(12, new Uint8Array(0)),
    ];
    expect(await reasons('mixed', messages, { rules: { key: undefined, value: 'topic-record' } })).toEqual({
      1: expect.stringContaining('not registered under the subject mixed-shop.A'),
      2: expect.stringContaining('does not fit schema 12'),
      3: expect.stringContaining('schema'),
      4: expect.stringContaining('no valid message indexes'),
    });
  });

  test('fetches no further references of a schema that is too large', async () => {
    const references = ['a', 'b', 'c', 'd'].map((name) => ({ name, subject: `part-${name}`, version: 1 }));
    const schema = `{}${' '.repeat(3_000_000)}`;
    for (const { subject } of references) registry.versions.set(subject, { id: 15, schemaType: 'JSON', schema });
    registry.versions.set('huge-value', { id: 16, ...NUMBER, references });
    expect(await reasons('huge', [json(16, 1)])).toEqual({
      0: expect.stringContaining('more than 4194304 characters'),
    });
    expect(registry.requests.filter((request) => request.url?.includes('/part-'))).toHaveLength(2);
  });

  test('keeps the indexes over many turns, and ends at the limit of errors', async () => {
    registry.versions.set('large-value', { id: 21, schemaType: 'JSON', schema: '{"type":"string"}' });
    const values = Array.from({ length: 2000 }, (_, n) => json(21, n % 400 === 399 ? n : 'x'.repeat(1000)));
    expect(Object.keys(await reasons('large', values))).toEqual(['399', '799', '1199', '1599', '1999']);
    expect(Object.keys(await reasons('large', values, { errorsMax: 2 }))).toEqual(['399', '799']);
  });

  test('accepts a known schema at once under a subject that it has just got', async () => {
    registry.versions.set('first-value', { id: 31, ...NUMBER });
    expect(await validate('first', [json(31, 1)])).toEqual(VALID);
    registry.versions.set('second-value', { id: 31, ...NUMBER });
    expect(await validate('second', [json(31, 1)])).toEqual(VALID);
  });

  test('notices a deleted subject, and an id that names another schema', async () => {
    registry.versions.set('reset-value', { id: 41, ...NUMBER });
    expect(await validate('reset', [json(41, 1)])).toEqual(VALID);
    registry.versions.set('reset-value', { id: 41, schemaType: 'JSON', schema: '{"type":"string"}' });
    nowMs += 60_000;
    await expect.poll(() => validate('reset', [json(41, 'x')]), WAIT).toEqual(VALID);
    registry.versions.delete('reset-value');
    nowMs += 60_000;
    await expect
      .poll(() => reasons('reset', [json(41, 'x')]), WAIT)
      .toEqual({ 0: expect.stringContaining('not registered') });
  });

  test('unknown ids cause few requests, and do not hinder another topic', async () => {
    const before = registry.requests.length;
    const same = Array.from({ length: 500 }, () => json(1000, 1));
    for (let batch = 0; batch < 5; batch++) expect((await validate('junk', same)).errors).toHaveLength(500);
    expect(registry.requests.length - before).toBe(1);
    const batches = Array.from({ length: 20 }, (_, batch) => same.map((_, n) => json(2000 + 500 * batch + n, 1)));
    const verdicts = await Promise.all(batches.map((values) => validate('junk', values)));
    expect(verdicts.map(({ undecided }) => undecided)).toEqual(batches.map(() => expect.stringContaining('too many')));
    expect(registry.requests.length - before).toBe(20);
    registry.versions.set('other-value', { id: 51, ...NUMBER });
    expect(await validate('other', [json(51, 1)])).toEqual(VALID);
    registry.versions.set('junk-value', { id: 1000, ...NUMBER });
    nowMs += 1000;
    expect(await validate('junk', same)).toEqual(VALID);
  });

  test('without the registry, known schemas work and nobody waits for new ones', async () => {
    registry.versions.set('known-value', { id: 61, ...NUMBER });
    registry.versions.set('new-value', { id: 62, ...NUMBER });
    expect(await validate('known', [json(61, 1)])).toEqual(VALID);
    registry.state = 'failing';
    const undecided = { errors: [], undecided: expect.stringContaining('cannot use the schema registry') };
    expect(await validate('new', [json(62, 1)])).toEqual(undecided);
    const { failedLookups = 0 } = shared.counts ?? {};
    nowMs += 60_000;
    expect(await validate('known', [json(61, 1)])).toEqual(VALID);
    await expect.poll(() => shared.counts?.failedLookups, WAIT).toBe(failedLookups + 1);
    expect(Object.keys(await reasons('known', [json(61, 1), json(61, 'x')]))).toEqual(['1']);
    // A lookup that this record had waited for would have failed before the response.
    registry.state = 'silent';
    nowMs += 1000;
    expect(await validate('new', [json(63, 1)])).toEqual(undecided);
    expect(shared.counts?.failedLookups).toBe(failedLookups + 1);
    registry.state = 'up';
    const later = (): Promise<RecordsVerdict> => {
      nowMs += 1000;
      return validate('new', [json(62, 1)]);
    };
    await expect.poll(later, WAIT).toEqual(VALID);
  });

  test('a record that takes too long is rejected, and its schema no longer delays others', async () => {
    const by = validatorOf(`${URL_SETTING}=${url}`, 'schema.validation.timeout.ms=1500');
    // A billion rules are applied, which the limits of the validator allow for a payload of this size.
    const allOf = Array.from({ length: 25 }, (_, n) => ({ anyOf: [{ minimum: -n }] }));
    const schema = JSON.stringify({ items: { allOf } });
    registry.versions.set('slow-value', { id: 71, schemaType: 'JSON', schema });
    registry.versions.set('quick-value', { id: 72, ...NUMBER });
    const slow = frame(71, utf8Encode(`[${'0,'.repeat(20_000_000)}0]`));
    const { errors } = await validate('slow', [slow, slow], { by });
    expect(errors).toEqual([{ index: 0, message: expect.stringContaining('longer than 1500 ms') }]);
    expect(await validate('quick', [json(72, 1)], { by })).toEqual(VALID);
    const again = Array.from({ length: 5 }, () => validate('slow', [slow], { by }));
    expect(await validate('quick', [json(72, 1)], { by })).toEqual(VALID);
    // In one thread, all five would have come first.
    expect(by.counts?.timeouts).toBeLessThan(6);
    await by.close();
    // The turn that was running gives the same response as those that waited.
    const stopped = (await Promise.all(again)).filter((verdict) => verdict.errors.length === 0);
    expect(new Set(stopped.map(({ undecided }) => undecided))).toEqual(new Set(['the broker is stopping']));
  });

  test('logs in over TLS, and only with the right authority', async () => {
    for (const name of ['ca', 'other']) openssl.make(name, { extensions: AUTHORITY });
    openssl.make('registry', { by: 'ca', extensions: LOOPBACK });
    const identity = { key: openssl.text('registry.key'), cert: openssl.text('registry.crt') };
    const address = await listen(createTlsServer(identity, registry.handle));
    const trusting = (name: string): RecordValidator =>
      validatorOf(
        `${URL_SETTING}=https://${address}`,
        'confluent.basic.auth.user.info=ann:a:b',
        `confluent.ssl.truststore.location=${openssl.path(`${name}.crt`)}`,
      );
    registry.versions.set('secure-value', { id: 81, ...NUMBER });
    const rejected = await validate('secure', [json(81, 1)], { by: trusting('other') });
    expect(rejected.undecided).toContain('certificate');
    const by = trusting('ca');
    expect(by.counts).toBeUndefined();
    expect(await validate('secure', [json(81, 1)], { by })).toEqual(VALID);
    expect(registry.requests.at(-1)?.headers.authorization).toBe(`Basic ${btoa('ann:a:b')}`);
  });
});

test.each(
  [
    [[`${URL_SETTING}=registry:8081`], 'must be a list of https: or http: URLs'],
    [[`${URL_SETTING}=https://ann:secret@registry.invalid`], 'the login belongs in confluent.basic.auth.user.info'],
    [[`${URL_SETTING}=http://registry.invalid`, 'confluent.bearer.auth.token=t'], 'could read the login'],
    [[`${URL_SETTING}=${url}`, 'confluent.basic.auth.user.info=ann'], 'must be USER:PASSWORD'],
    [[`${URL_SETTING}=${url}`, 'confluent.basic.auth.user.info=a:b', 'confluent.bearer.auth.token=t'], 'remove one'],
    [[`${URL_SETTING}=${url}`, `confluent.ssl.truststore.location=${openssl.path('missing')}`], 'cannot be read'],
  ].map(([sets, message]) => ({ sets: [sets].flat().map(String), message: String(message) })),
)('registry settings: $message', ({ sets, message }) => {
  expect(() => validatorOf(...sets)).toThrow(message);
});

test.for([
  ['', 'schema.validation.timeout.ms=300', [URL_SETTING]],
  ['http://127.0.0.1', 'schema.validation.timeout.ms=300', []],
  ['http://127.0.0.1', `confluent.ssl.truststore.location=${import.meta.filename}`, [`https: in ${URL_SETTING}`]],
  ['https://127.0.0.1', 'confluent.ssl.truststore.password=x', ['confluent.ssl.truststore.location']],
] as const)('validator settings: one without an effect is logged with what it needs (%#)', ([url, set, needs]) => {
  const logged: unknown[] = [];
  const logger = pinoLogger({ level: 'warn', write: (line) => logged.push(JSON.parse(line).needs) });
  recordValidator(readSettings({ env: {}, sets: [`${URL_SETTING}=${url}`, set] }).settings, { clock, logger });
  expect(logged).toEqual(needs);
});
