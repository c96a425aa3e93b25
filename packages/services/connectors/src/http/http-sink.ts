import { createHash } from 'node:crypto';
import { getOrCreate } from '@moldau/base';
import { type ConfigOf, defineSink, field, type SinkConnector, type SinkRecord } from '@moldau/connect';
import { checkUrl } from '../services/connection.ts';
import { bytesOf, keyConverterFor, orRejected, RECORD_FORM, recordJson, tombstoneError } from '../services/payload.ts';
import { checkTls, TLS_FIELDS, tlsOptions } from '../services/tls.ts';
import { Endpoint } from './endpoint.ts';

const HEADER_LINE = /^([\w!#$%&'*+.^`|~-]+):([ -~]*)$/;
const OWN_HEADERS = ['connection', 'content-length', 'idempotency-key', 'transfer-encoding'];

const FORMATS = {
  'json-array': { type: 'application/json', isBatched: true, before: '[', between: ',', after: ']' },
  'json-lines': { type: 'application/x-ndjson', isBatched: true, before: '', between: '\n', after: '\n' },
  json: { type: 'application/json', isBatched: false, before: '', between: '', after: '' },
  bytes: { type: 'application/octet-stream', isBatched: false, before: '', between: '', after: '' },
};

const CONFIG = {
  'http.url': field.password({
    doc: 'Where the requests go. It counts as a password, because the path of a webhook is often its secret.',
    check: checkUrl('https', 'http'),
  }),
  'http.method': field.choice(['POST', 'PUT', 'PATCH'], { default: 'POST', doc: 'The method of the requests.' }),
  'http.headers': field.password({
    default: '',
    doc: 'Further headers, one `Name: value` on each line.',
    check: (text) =>
      headersOf(text).every(([name]) => name !== '' && !OWN_HEADERS.includes(name))
        ? undefined
        : `Each line must be "Name: value" in ASCII. The connector itself sets ${OWN_HEADERS.join(', ')}.`,
  }),
  'http.username': field.string({
    default: '',
    doc: 'The user for Basic authentication.',
    check: (name) => (name.includes(':') ? 'The name must not contain a colon.' : undefined),
  }),
  'http.password': field.password({ default: '', doc: 'The password of that user.' }),
  'http.token': field.password({
    default: '',
    doc: 'A bearer token.',
    check: (token) => (/^[!-~]+$/.test(token) ? undefined : 'The value must be ASCII without spaces.'),
  }),
  format: field.choice(['json-array', 'json-lines', 'json', 'bytes'], {
    default: 'json-array',
    doc: 'The body. With `json` and `bytes` each record has its own request.',
  }),
  'record.form': RECORD_FORM,
  'batch.size': field.int({ default: 500, min: 1, doc: 'Most records in one request.' }),
  'batch.bytes': field.int({
    default: 1024 * 1024,
    min: 1,
    doc: 'Most bytes of records in one request. A larger record is sent alone.',
  }),
  'request.timeout.ms': field.int({ default: 30_000, min: 1, doc: 'Time in ms for one request and its response.' }),
  'retry.timeout.ms': field.int({
    default: 60_000,
    min: 0,
    doc: 'Time in ms for which a request is repeated unchanged. Then the task starts again at its committed offsets.',
  }),
  ...TLS_FIELDS,
};

type Config = ConfigOf<typeof CONFIG>;

interface Item {
  readonly record: SinkRecord;
  readonly bytes: Buffer;
}

/** Sends records in HTTP requests, at least once and in the order of each partition. */
export const httpSink: SinkConnector = defineSink({
  name: 'HttpSink',
  version: '1',
  exactNumbers: true,
  description: 'Sends records to an HTTP endpoint, in batches or one by one.',
  config: CONFIG,
  defaults: (config) => ({
    ...keyConverterFor(config['record.form']),
    ...(config.format === 'bytes' ? { 'value.converter': 'ByteArrayConverter' } : {}),
  }),
  check(config) {
    if (config['http.token'] !== '' && config['http.username'] !== '')
      return { 'http.token': 'Use either a token or a user.' };
    if (config['http.password'] !== '' && config['http.username'] === '')
      return { 'http.username': 'A password needs a user.' };
    if (config.format === 'bytes' && config['record.form'] === 'envelope')
      return { 'record.form': 'An envelope needs a format with JSON.' };
    return checkTls(config, new URL(config['http.url']).protocol === 'https:');
  },
  open(context) {
    const { config, connector, signal, logger } = context;
    const endpoint = new Endpoint({
      url: new URL(config['http.url']),
      method: config['http.method'],
      headers: requestHeaders(config),
      tls: tlsOptions(config),
      requestTimeoutMs: config['request.timeout.ms'],
      retryTimeoutMs: config['retry.timeout.ms'],
      signal,
      logger,
      setNote: (note) => context.setNote(note),
    });

    /** Sends a batch. The halves of a rejected batch are sent separately, to find the records at fault. */
    async function deliver(batch: readonly Item[]): Promise<void> {
      const body = bodyOf(batch, config);
      const rejection = await endpoint.send(body, idempotencyKey(connector, batch, body));
      if (rejection === undefined) return;
      if (batch.length === 1) {
        for (const { record } of batch) context.reject(record, rejection);
        return;
      }
      await deliver(batch.slice(0, batch.length >> 1));
      await deliver(batch.slice(batch.length >> 1));
    }

    return {
      async put(records) {
        const partitions = new Map<string, Item[]>();
        for (const record of records) {
          const bytes = orRejected(context, record, () => encode(record, config));
          if (bytes === undefined) continue;
          getOrCreate(partitions, `${record.origin.topic}/${record.origin.partition}`, () => []).push({
            record,
            bytes,
          });
        }
        for (const items of partitions.values()) for (const batch of batchesOf(items, config)) await deliver(batch);
      },
    };
  },
});

function encode(record: SinkRecord, config: Config): Buffer {
  if (config.format !== 'bytes') return Buffer.from(recordJson(record, config['record.form']));
  if (record.value === null) throw tombstoneError('format=json and record.form=envelope');
  return bytesOf(record.value);
}

function* batchesOf(items: readonly Item[], config: Config): Generator<readonly Item[]> {
  const countMax = FORMATS[config.format].isBatched ? config['batch.size'] : 1;
  let batch: Item[] = [];
  let bytes = 0;
  for (const item of items) {
    if (batch.length >= countMax || (batch.length > 0 && bytes + item.bytes.length > config['batch.bytes'])) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(item);
    bytes += item.bytes.length;
  }
  yield batch;
}

function bodyOf(batch: readonly Item[], { format }: Config): Buffer {
  const { before, between, after } = FORMATS[format];
  const parts = batch.flatMap(({ bytes }, index) => [Buffer.from(index === 0 ? before : between), bytes]);
  return Buffer.concat([...parts, Buffer.from(after)]);
}

/** Returns the key of a batch. It covers the body, because a topic that is created again has the same offsets. */
function idempotencyKey(connector: string, batch: readonly Item[], body: Buffer): string {
  const origins = batch.map(({ record: { origin } }) => `${origin.topic}/${origin.partition}/${origin.offset}`);
  return createHash('sha256')
    .update(JSON.stringify([connector, origins]))
    .update(body)
    .digest('hex');
}

/** Parses lines of `Name: value`. A line that is no header gets an empty name. */
function headersOf(text: string): [name: string, value: string][] {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => {
    const [, name = '', value = ''] = HEADER_LINE.exec(line.trim()) ?? [];
    return [name.toLowerCase(), value.trim()];
  });
}

function requestHeaders(config: Config): Record<string, string> {
  const { 'http.username': username, 'http.password': password, 'http.token': token } = config;
  const basic = username === '' ? '' : Buffer.from(`${username}:${password}`).toString('base64');
  const given = headersOf(config['http.headers']);
  const headers: Record<string, string> = { 'content-type': FORMATS[config.format].type, ...Object.fromEntries(given) };
  if (basic !== '') headers['authorization'] = `Basic ${basic}`;
  if (token !== '') headers['authorization'] = `Bearer ${token}`;
  return headers;
}
