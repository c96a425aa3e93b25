import { isLoopback, parseAddress } from '@moldau/base';
import {
  type ConfigOf,
  type ConnectRecord,
  checkTopic,
  DataError,
  defineSource,
  field,
  parseExactJson,
  type SourceConnector,
  type Value,
} from '@moldau/connect';
import { parseListenAddress } from '@moldau/host/http';
import { Inbox } from '../services/inbox.ts';
import { textOf } from '../services/payload.ts';
import { checkTls, TLS_FIELDS, tlsOptions } from '../services/tls.ts';
import { type Delivery, WebhookServer } from './webhook-server.ts';

/** A record takes far more memory than a short line. */
const LINES_MAX = 10_000;

const CONFIG = {
  topic: field.string({ doc: 'The topic of the records.', check: checkTopic }),
  listen: field.string({
    default: '127.0.0.1:8084',
    doc: '`host:port`. Another host than loopback needs a token, a signature or client certificates.',
    check: (address) => ((parseListenAddress(address)?.port ?? 0) > 0 ? undefined : 'The value must be host:port.'),
  }),
  path: field.string({
    default: '/',
    doc: 'The path to which senders post.',
    check: (path) => (/^\/[\w./~-]*$/.test(path) ? undefined : 'The value must be a path such as /orders.'),
  }),
  format: field.choice(['json', 'json-lines', 'bytes'], {
    default: 'json',
    doc: 'The body. With `json-lines` each line is a record.',
  }),
  token: field.password({ default: '', doc: 'Requests must have the header `Authorization: Bearer` with this token.' }),
  'hmac.secret': field.password({
    default: '',
    doc: 'Requests must have the HMAC-SHA256 of their body with this key.',
  }),
  'hmac.header': field.string({
    default: 'X-Hub-Signature-256',
    doc: 'The header with the signature: hex or base64, with or without `sha256=`.',
  }),
  'key.header': field.string({ default: '', doc: 'The header whose value becomes the key.' }),
  'copy.headers': field.list({ default: [], doc: 'Headers of the request that the records get.' }),
  'request.bytes.max': field.int({
    default: 512 * 1024,
    min: 1,
    max: 64 * 1024 * 1024,
    doc: 'Most bytes of a body. A record must also fit into the topic.',
  }),
  'waiting.requests.max': field.int({
    default: 100,
    min: 1,
    max: 10_000,
    doc: 'Most requests that are being received or wait for their commit.',
  }),
  'commit.timeout.ms': field.int({
    default: 30_000,
    min: 1,
    doc: 'Time in ms after which a request that waits for its commit gets 503.',
  }),
  ...TLS_FIELDS,
};

/** Turns HTTP requests into records, and answers when they are committed. */
export const webhookSource: SourceConnector = defineSource({
  name: 'WebhookSource',
  version: '1',
  description: 'Receives HTTP requests, and answers each when its records are committed.',
  config: CONFIG,
  defaults: ({ format }) => ({
    'key.converter': 'StringConverter',
    ...(format === 'bytes' ? { 'value.converter': 'ByteArrayConverter' } : {}),
  }),
  check(config) {
    const { ca, cert, key } = tlsOptions(config);
    if (
      !isLoopback(parseAddress(config.listen).host) &&
      config.token === '' &&
      config['hmac.secret'] === '' &&
      ca === undefined
    )
      return { listen: 'Others can reach this address: set token, hmac.secret or ssl.truststore.certificates.' };
    return checkTls(config, (cert ?? key) !== undefined);
  },
  async *poll({ config, signal }) {
    const inbox = new Inbox<Delivery>(signal);
    const options = {
      listen: config.listen,
      path: config.path,
      tls: tlsOptions(config),
      token: config.token,
      hmacSecret: config['hmac.secret'],
      hmacHeader: config['hmac.header'],
      bodyBytesMax: config['request.bytes.max'],
      waitingMax: config['waiting.requests.max'],
      commitTimeoutMs: config['commit.timeout.ms'],
    };
    const server = new WebhookServer(options, (delivery) => inbox.add(delivery));
    await server.listen((error) => inbox.fail(error));
    try {
      for await (const deliveries of inbox) {
        for (const delivery of deliveries) {
          // A sender that got 503, or left, sends again.
          const records = delivery.isAwaited() ? recordsOf(delivery, config) : [];
          if (records instanceof DataError) delivery.answer(400, records.message);
          else if (records.length === 0) delivery.answer(204);
          else yield { records, onCommitted: () => delivery.answer(204) };
        }
      }
    } finally {
      await server.close();
    }
  },
});

function recordsOf({ body, headers: all }: Delivery, config: ConfigOf<typeof CONFIG>): ConnectRecord[] | DataError {
  const header = (name: string): string | null =>
    Object.hasOwn(all, name.toLowerCase()) ? String(all[name.toLowerCase()]) : null;
  const headers = config['copy.headers']
    .map((name) => ({ name, value: header(name) }))
    .filter(({ value }) => value !== null);
  const key = header(config['key.header']);
  try {
    return valuesOf(body, config.format).map((value) => ({ topic: config.topic, key, value, headers }));
  } catch (error) {
    if (error instanceof DataError) return error;
    throw error;
  }
}

function valuesOf(body: Buffer, format: 'json' | 'json-lines' | 'bytes'): Value[] {
  if (format === 'bytes') return [body];
  if (format === 'json') return [parseExactJson(textOf(body))];
  const lines = textOf(body)
    .split('\n')
    .filter((line) => line.trim() !== '');
  if (lines.length > LINES_MAX) throw new DataError(`The body has more than ${LINES_MAX} lines.`);
  return lines.map(parseExactJson);
}
